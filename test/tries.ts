/**
 * How many inputs a property is tried with: all where a seed is given, as in the long runs, and else a quarter. Who takes more
 * than a second of a processor with those names fewer.
 */
export const tries = (all: number, usual = Math.ceil(all / 4)): number => (process.env.SEED ? all : usual);
