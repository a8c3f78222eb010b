// Replays weeks of uploads against the real Thanos compactor, to find which blocks form under a retention policy.

import {execFile} from "node:child_process";
import {cpSync, existsSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {range} from "d3-array";
import {buildGoProgram} from "./go-programs.js";
import type {LabWorkspace} from "./processes.js";
import {createFolder, generateMetrics, HOUR_MS, listBlocks, listStorageFlags, START_MS} from "./thanos.js";

const DAY_MS = 24 * HOUR_MS;
/** A block is uploaded an hour after its last sample, and the compactor then ignores it for 30 minutes. */
const UPLOAD_DELAY_MS = 1.5 * HOUR_MS;

/** The span in days of the longest block that formed at each resolution, which is 0 if none did. */
export type LongestBlocks = Readonly<Record<"raw" | "fiveMinute" | "hourly", number>>;

/**
 * Uploads 2-hour blocks for a number of days, and runs the compactor whenever a block can expire or be compacted. The
 * compactor reads the real clock, so the samples lie in the past, and each pass adds their age to the retention.
 *
 * @param flags The compactor's flags for retention, deletion and downsampling. Retention must be in days.
 */
export async function replayRetention(
  workspace: LabWorkspace,
  flags: readonly string[],
  days: number
): Promise<LongestBlocks> {
  const program = await buildGoProgram("thanos");
  const source = createFolder(workspace);
  const bucket = createFolder(workspace);
  const storage = listStorageFlags(bucket, createFolder(workspace));
  await generateMetrics(workspace, {bucket: source, series: 2, intervalSeconds: 300, blocks: 12 * (days + 1)});
  const uploads = listBlocks(source);

  // Blocks expire at midnight. A 2-day block forms hours later, and the next pass compacts its downsampled copy.
  const passes = range(1, days + 1).flatMap((day) =>
    (day % 2 ? [2] : [2, 6, 7]).map((hour) => START_MS + day * DAY_MS + hour * HOUR_MS)
  );
  const longest = {raw: 0, fiveMinute: 0, hourly: 0};
  let previous = START_MS;

  for (const time of passes) {
    for (const {ulid, maxTime} of uploads)
      if (maxTime + UPLOAD_DELAY_MS > previous && maxTime + UPLOAD_DELAY_MS <= time)
        cpSync(join(source, ulid), join(bucket, ulid), {recursive: true});
    ageDeletionMarks(bucket, time - previous);
    previous = time;

    const ageMinutes = Math.round((Date.now() - time) / 60_000);
    const shifted = flags.map((flag) =>
      flag.replace(/(?<=^--retention.*=)(\d+)d$/, (_, retention) => `${1_440 * Number(retention) + ageMinutes}m`)
    );
    const args = ["compact", ...storage, ...shifted, "--consistency-delay=0s", "--http-address=127.0.0.1:0"];
    await promisify(execFile)(program, [...args, "--log.level=error"], {signal: workspace.signal});

    for (const {minTime, maxTime, thanos} of listBlocks(bucket)) {
      const {resolution} = thanos.downsample;
      const key = resolution === 0 ? "raw" : resolution === HOUR_MS ? "hourly" : "fiveMinute";
      longest[key] = Math.max(longest[key], (maxTime - minTime) / DAY_MS);
    }
  }
  return longest;
}

/** The compactor still uses a block for half of its deletion delay, so the marks must age with the replay. */
function ageDeletionMarks(bucket: string, ms: number): void {
  for (const {ulid} of listBlocks(bucket)) {
    const path = join(bucket, ulid, "deletion-mark.json");
    if (!existsSync(path)) continue;
    const mark = JSON.parse(readFileSync(path, "utf8"));
    writeFileSync(path, JSON.stringify({...mark, deletion_time: mark.deletion_time - ms / 1_000}));
  }
}
