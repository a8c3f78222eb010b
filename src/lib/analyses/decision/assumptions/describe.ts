// Writes the open facts as text, for the Overview, the memo and the terminal.

import {type Currency, formatCurrencyAmount} from "../../../common/text/currency.js";
import type {Assumption, RangeEnd} from "./rank.js";

/** Formats the TCO of an example to three digits, such as "$926,000". */
export const formatEndTco = ({tco}: RangeEnd, currency: Currency): string =>
  formatCurrencyAmount(Number((tco * currency.rate).toPrecision(3)), currency);

/** Names an example, such as "at 60 (34 VMs)". */
export const describeEnd = ({at, machines}: RangeEnd): string => (machines ? `${at} (${machines})` : at);

export const movesTco = ({low, high}: Assumption): boolean => Boolean(low ?? high);

/** Returns two sentences, such as "Pods per machine: 30. TCO $538,000 at 15, $926,000 at 60 (34 VMs)." */
export function describeAssumption({label, assumed, low, high}: Assumption, currency: Currency): string {
  const ends = [low, high].flatMap((end) => (end ? `${formatEndTco(end, currency)} ${describeEnd(end)}` : []));
  return `${label}: ${assumed}. TCO ${ends.join(", ")}.`;
}

/** The words before the command that reads etcd's quota. */
export const COMMAND_HINT = "On a running cluster, this command prints it in bytes, or nothing for the default";
