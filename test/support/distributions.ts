/**
 * Number generators with a known distribution, for property tests.
 *
 * `fc.double` is uniform over bit patterns, not over values: nearly every draw from a range that includes 0 is
 * vanishingly small. Use it only to cover floating-point edge cases.
 */
import * as fc from "fast-check";

const STEPS = 2 ** 30;

/** Draws uniformly from [0, 1). `noBias` turns off fast-check's preference for the ends of a range. */
const fraction: fc.Arbitrary<number> = fc.noBias(fc.nat(STEPS - 1)).map((step) => step / STEPS);

/** Draws real numbers uniformly from `min` up to `max`, and shrinks toward `min`. */
export function uniform(min: number, max: number): fc.Arbitrary<number> {
  return fraction.map((position) => min + position * (max - min));
}

/** Draws real numbers from `min` (above 0) up to `max`, with every order of magnitude equally likely. */
export function logUniformReal(min: number, max: number): fc.Arbitrary<number> {
  return fraction.map((position) => min * (max / min) ** position);
}

/** Draws integers from 1 to `max` inclusive, such that P(X ≤ k) = ln(k + 1) / ln(max + 1). */
export function logUniform(max: number): fc.Arbitrary<number> {
  return logUniformReal(1, max + 1).map(Math.floor);
}

/**
 * Draws from the whole range of a real-valued input. Draws are split evenly between uniform values, log-uniform values
 * (from 0.001 if `min` is 0) and floating-point edge cases. `min` must not be negative.
 */
export function realInRange(min: number, max: number): fc.Arbitrary<number> {
  return fc.oneof(uniform(min, max), logUniformReal(min || 0.001, max), fc.double({min, max, noNaN: true}));
}
