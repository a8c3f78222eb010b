// Formats the open facts of a plan for a terminal, each with the flag that answers it.

import {COMMAND_HINT, describeAssumption, movesTco} from "../analyses/decision/assumptions/describe.js";
import {isRarelyDecisive, TOP_FACTS} from "../analyses/decision/assumptions/facts.js";
import {rankAssumptions} from "../analyses/decision/assumptions/rank.js";
import {runSteps} from "../analyses/designs/steps.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {getDisplayCurrency} from "../common/text/currency.js";
import {formatBulletList, formatTitledSection, preventLineBreaks} from "../common/text/terminal.js";

/** Returns "" if no open fact moves the TCO. */
export function formatAssumptionsSection(forecast: GrowthForecast): string {
  const currency = getDisplayCurrency(forecast.plan.scenario);
  const lines = runSteps(rankAssumptions(forecast))
    .filter(movesTco)
    .filter(({id}, index) => index < TOP_FACTS || isRarelyDecisive(id))
    .map((assumption) => {
      const flags = assumption.flag.split(/ (?=--)/).map(preventLineBreaks);
      const command = assumption.command ? `${COMMAND_HINT}: ${preventLineBreaks(assumption.command)}` : "";
      return `${describeAssumption(assumption, currency)} Add ${flags.join(" ")}. ${command}`.trim();
    });
  return formatTitledSection("This plan assumes", formatBulletList(lines));
}
