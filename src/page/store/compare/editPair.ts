/** Changes to the compared runs. A rejected change leaves the pair as it was. */
import type { SideIndex } from '../../../analysis/runs/compare/both.ts';
import { originsOf, withFaults, withoutFaults } from '../../../analysis/runs/compare/pairFaults.ts';
import { tooLargeToCompare } from '../../../analysis/runs/compare/tooLargeToCompare.ts';
import { withSettings } from '../../../analysis/runs/compare/withSettings.ts';
import { defaultCase, type CaseKind } from '../../../analysis/runs/experiments/defaultCases.ts';
import {
  withSettingsInSetup,
  pairOldAndNewSettings,
} from '../../../analysis/runs/withSettingsInSetup.ts';
import { fail, ok } from '../../../model/base/Result.ts';
import { reading } from '../../../model/formats/InputError.ts';
import { readPairLink } from '../../../model/formats/runs/pairLink.ts';
import { serverIn } from '../../../model/formats/settings/serverSetting.ts';
import { withServer } from '../../../model/formats/setup/withServer.ts';
import type { Answer } from '../../../model/protocol/messages.ts';
import type { PairedRun, RunPair } from '../../../model/protocol/RunPair.ts';
import { serversOf } from '../../../model/protocol/servers/releases.ts';
import { setDialogLink } from '../layout.ts';
import { withoutLacking } from '../switchServer.ts';
import { compareStore, isComparing, openPair } from './compare.ts';
import type { RunSession } from '../session/session.ts';

export async function openVariant(
  session: RunSession,
  open: PairedRun,
  settings?: string,
): Promise<void> {
  const run = withSettingsInSetup(open);
  const [other] = serversOf(run.setup.server?.startsWith('valkey') ? 'Redis' : 'Valkey');
  // The page explains the size limit itself.
  if (tooLargeToCompare(run) !== null) return openPair([run, run]);
  const variant = await vary(session, run, settings ?? `server ${other}`);
  openPair([run, variant.ok ? variant.value : run]);
  if (!variant.ok) compareStore.setState({ error: variant.error });
}

export function openOldAndNewSettings(run: PairedRun): void {
  openPair(pairOldAndNewSettings(run));
}

/** Replaces one run of the pair with the run `source` under other settings. */
export async function changeSide(
  session: RunSession,
  side: SideIndex,
  settings: string,
  source = side,
): Promise<void> {
  const { pair } = compareStore.getState();
  if (pair === null) return;
  const run = await vary(session, pair[source], settings);
  if (compareStore.getState().pair !== pair || !isComparing()) return;
  if (run.ok) openPair(side === 0 ? [run.value, pair[1]] : [pair[0], run.value]);
  else compareStore.setState({ error: run.error });
}

/** Shows the pair with more faults in both runs. */
export function addFaults(pair: RunPair, lines: readonly string[], offsetUs: number): void {
  const changed = reading(() => withFaults(pair, lines, offsetUs));
  if (!changed.ok) return compareStore.setState({ error: changed.error });
  openPair(changed.value);
  compareStore.setState({ offsetUs: Math.max(0, offsetUs) });
}

export async function replaceFaults(
  session: RunSession,
  pair: RunPair,
  kind: CaseKind,
): Promise<void> {
  const built = withoutFaults(pair);
  const [run] = built.pair;
  const master = await findBuiltMaster(session, run, originsOf(built.pair)[0] + built.offsetUs);
  if (compareStore.getState().pair !== pair || !isComparing()) return;
  if (!master.ok) return compareStore.setState({ error: master.error });
  addFaults(built.pair, defaultCase(kind, run.setup, 1, master.value).faults, built.offsetUs);
  compareStore.setState({ offsetUs: 0 });
}

/** A run's operations may have replaced or removed the first master of its setup. */
async function findBuiltMaster(
  session: RunSession,
  run: PairedRun,
  atUs: number,
): Promise<Answer<string | undefined>> {
  if (run.inputs.length === 0) return ok(undefined);
  const facts = await session.ask('run.facts', { ...run, atUs, sinceUs: atUs });
  return facts.ok ? ok(facts.value.summary.nodes[facts.value.masters[0] ?? -1]?.name) : facts;
}

/** @returns false if the link is damaged or from a later version; the error is stored for display */
export function openPairLink(session: RunSession, link: string): boolean {
  const read = readPairLink(link);
  if (read.ok) {
    openPair(read.value.pair, read.value.offsetUs);
    setDialogLink('compare', link, read.value.pair);
  }
  session.setState({ linkError: read.ok ? null : read.error });
  return read.ok;
}

async function vary(
  session: RunSession,
  { setup, inputs }: PairedRun,
  settings: string,
): Promise<Answer<PairedRun>> {
  const server = serverIn(settings)?.name;
  const base =
    server === undefined
      ? setup
      : await withoutLacking(session.workspace, withServer(setup, server));
  const run = reading(() => withSettings({ setup: base, inputs }, settings));
  if (!run.ok) return run;
  const tooLarge = tooLargeToCompare(run.value);
  if (tooLarge !== null) return fail(tooLarge);
  const checked = await session.ask('run.try', { ...run.value, untilUs: 0 });
  return checked.ok ? ok(run.value) : checked;
}
