import * as fc from 'fast-check';
import type { Kind } from './kinds.ts';

/** Random choices that fast-check can repeat and shrink. */
export interface Dice {
  isTrue(): boolean;
  /** Includes both limits. */
  count(min: number, max: number): number;
  oneOf<T>(...choices: readonly T[]): T;
  /** Whether the cluster has this property. */
  is(kind: Kind): boolean;
}

export const createDice = (value: fc.GeneratorValue, isWanted: (kind: Kind) => boolean): Dice => {
  const count = (min: number, max: number) => value(fc.integer, { min, max });
  const known = new Map<Kind, boolean>();
  return {
    count,
    isTrue: () => value(fc.boolean),
    oneOf: (...choices) => choices[count(0, choices.length - 1)] as (typeof choices)[number],
    is: (kind) => {
      const isChosen = known.get(kind) ?? isWanted(kind);
      known.set(kind, isChosen);
      return isChosen;
    },
  };
};

/** Chooses an element to break; undefined if the list is empty. */
export const pick = <T>(dice: Dice, list: readonly T[]): T | undefined =>
  list.length === 0 ? undefined : list[dice.count(0, list.length - 1)];

/** Facts of one target. */
export interface Answer<F extends object> {
  readonly target: string;
  readonly up?: boolean;
  readonly facts: Partial<F>;
}

/**
 * Breaks one thing of a healthy part.
 * @returns check and thing of the expected finding, or undefined if the cluster has no such thing
 */
export type Fault<Part> = (part: Part, dice: Dice) => string | undefined;

/** Faults by their description. */
export type Faults<Part> = Readonly<Record<string, Fault<Part>>>;
