/** Totals and formats the results of many random runs. */
import type { SwarmResult } from './runSwarm.ts';

/** Number of findings printed for one failed seed. */
const FINDINGS_SHOWN = 4;

export class SwarmTally {
  passed = 0;
  failed = 0;
  private virtualSeconds = 0;
  private acked = 0;
  private safe = 0;
  private lost = 0;
  private atRisk = 0;
  private staleReads = 0;
  private movedSlots = 0;
  private closedSlots = 0;
  private readonly exceptions = new Map<string, number>();
  private readonly reasons = new Map<string, number>();
  private readonly options: string;

  /** @param options the command-line options that reproduce a seed */
  constructor(options: string) {
    this.options = options;
  }

  /** Returns the lines to print immediately, which are none for a seed that passed. */
  add(result: SwarmResult): string[] {
    const { seed, broken, exceptions, ledger } = result;
    this.virtualSeconds += result.virtualSeconds;
    this.acked += ledger.acked;
    this.safe += ledger.safe;
    this.lost += ledger.lost;
    this.atRisk += ledger.atRisk;
    this.staleReads += ledger.staleReads;
    this.movedSlots += result.movedSlots;
    this.closedSlots += result.closedSlots;
    for (const name of exceptions) count(this.exceptions, name, 1);
    for (const [reason, writes] of Object.entries(ledger.lostByReason))
      count(this.reasons, reason, writes);
    if (broken.length === 0) {
      this.passed++;
      return [];
    }
    this.failed++;
    const lines = broken
      .slice(0, FINDINGS_SHOWN)
      .map(({ atUs, checker, detail }) => `  ${(atUs / 1e6).toFixed(2)} s ${checker}: ${detail}`);
    const more =
      broken.length > FINDINGS_SHOWN ? [`  and ${broken.length - FINDINGS_SHOWN} more`] : [];
    const command = `npm run sim -- --seed ${seed}${this.options}`;
    return [`seed ${seed} FAILED, repeat it with: ${command}`, ...lines, ...more];
  }

  summary(): string[] {
    const { acked, safe, lost, atRisk, staleReads } = this;
    return [
      `${Math.round(this.virtualSeconds)} virtual seconds`,
      `writes: ${acked} acknowledged, ${safe} safe, ${lost} lost, ${atRisk} at risk; ${staleReads} stale reads`,
      `slots: ${this.movedSlots} moved to another shard, ${this.closedSlots} were left open and closed by fix`,
      `loss reasons: ${list(this.reasons)}`,
      `stuck states that real Redis also has: ${list(this.exceptions)}`,
      `${this.passed} passed, ${this.failed} failed`,
    ];
  }
}

function count(counts: Map<string, number>, name: string, by: number): void {
  counts.set(name, (counts.get(name) ?? 0) + by);
}

function list(counts: ReadonlyMap<string, number>): string {
  const sorted = [...counts].sort(([a], [b]) => (a < b ? -1 : 1));
  return sorted.map(([name, times]) => `${name} ${times}`).join(', ') || 'none';
}
