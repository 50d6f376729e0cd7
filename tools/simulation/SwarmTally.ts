/** Totals and formats the results of many random runs. */
import type { SwarmResult } from './runSwarm.ts';
import { Counts, Tally } from './Tally.ts';

export class SwarmTally extends Tally<SwarmResult> {
  private virtualSeconds = 0;
  private acked = 0;
  private safe = 0;
  private lost = 0;
  private atRisk = 0;
  private staleReads = 0;
  private movedSlots = 0;
  private closedSlots = 0;
  private readonly exceptions = new Counts();
  private readonly reasons = new Counts();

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
    for (const name of exceptions) this.exceptions.add(name);
    for (const [reason, lost] of Object.entries(ledger.lostByReason))
      this.reasons.add(reason, lost);
    const findings = broken.map(
      ({ atUs, checker, detail }) => `${(atUs / 1e6).toFixed(2)} s ${checker}: ${detail}`,
    );
    return this.judge(seed, findings);
  }

  summary(): string[] {
    const { acked, safe, lost, atRisk, staleReads } = this;
    return [
      `${Math.round(this.virtualSeconds)} virtual seconds`,
      `writes: ${acked} acknowledged, ${safe} safe, ${lost} lost, ${atRisk} at risk; ${staleReads} stale reads`,
      `slots: ${this.movedSlots} moved to another shard, ${this.closedSlots} were left open and closed by fix`,
      `loss reasons: ${this.reasons.list()}`,
      `stuck states that real Redis also has: ${this.exceptions.list()}`,
      this.totals,
    ];
  }
}
