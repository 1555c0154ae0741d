/** The aliases of an outage only served the rules up to release 0.9, and followed from its findings. */
export const withoutAliases = (outages: { readonly list: readonly { readonly aliases?: unknown }[] }) => ({
  ...outages,
  list: outages.list.map(({ aliases: _, ...outage }) => outage),
});
