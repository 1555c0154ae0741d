const nothing = {};

/**
 * Same result as `{ ...base, ...additions }`, for code that runs for each sample or check. If a literal copies an
 * object and then adds a key, V8 creates a hidden class for that one object. This takes ten times as long, slows down
 * all code that reads the object, and leaves garbage that only a full collection removes.
 */
export const merge = <B extends object, const A extends object>(base: B, additions: A): Omit<B, keyof A> & A => ({
  ...nothing,
  ...base,
  ...additions,
});
