// Pastes the flags that the CLI suggests for a vendor's quote.

import {expect, test} from "vitest";
import {commandOutput} from "../support/cli-files.js";

const quote = {"quote.csv": 'Description,Qty,Price\n"Server 32 cores, 512 GB RAM, 7.68 TB SSD",4,9000\n'};

test.each(["", "--hosts existing", "--hosts new", "--hosts new --server 16x64"])(
  "the flags for a quote buy its server after %j",
  async (given) => {
    const command = `plan --clusters 100 --provider vsphere --format json ${given}`;
    const advice = await commandOutput(`${command} --price-file quote.csv`, quote).catch(({message}) => message);
    const words = `${command} ${advice.split("--price-file with ")[1]}`
      .split(/ +/)
      .map((word) => word.replace("''", ""));
    const {summary} = JSON.parse(await commandOutput(words));
    // Three control plane nodes and a spare need four servers.
    expect(summary.upfrontUsd).toBe(4 * 9_000);
  }
);
