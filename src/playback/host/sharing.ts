/** Exports and imports runs, as a link or, if a link would be too long, as a file. */
import { fail, ok, type Result } from '../../model/base/Result.ts';
import type { Answer, RunOpened, RequestError } from '../../model/protocol/messages.ts';
import type { RunOutcome, SharedNote } from '../../model/protocol/RunOutcome.ts';
import { Checker } from '../../model/formats/validation/Checker.ts';
import type { HostContext, Responder } from './HostContext.ts';
import { containsSecret } from '../../model/formats/containsSecret.ts';
import { decodeLink, encodeLink } from '../../model/formats/runs/link.ts';
import type { OpenedRun, RunReader, SharedRun } from '../../model/formats/runs/packedRun.ts';
import { readRunFile, writeRunFile } from '../../model/formats/runs/runFile.ts';
import { toBytes } from '../../model/base/utf8.ts';
import type { PairedRun } from '../../model/protocol/RunPair.ts';
import { describe } from './describeRun.ts';
import type { Session } from './Session.ts';
import type { Run } from './Run.ts';
import { hashState } from '../../model/base/stateCopy.ts';

export function writeLink(
  session: Session,
  context: HostContext,
  masked: unknown,
  reply: Responder<'run.link'>,
): void {
  encodeLink(shareRun(session, context, masked), context.port.codec, reply);
}

export function writeAddress(
  session: Session,
  context: HostContext,
  reply: Responder<'run.address'>,
): void {
  const hasSecret = containsSecret([session.run.setup, session.run.branch.inputs]);
  writeLink(session, context, null, (link) =>
    reply(ok({ link: link.ok ? link.value : '', hasSecret })),
  );
}

export function writeFile(
  session: Session,
  context: HostContext,
  masked: unknown,
): Result<string, RequestError> {
  return writeRunFile(shareRun(session, context, masked));
}

/** @param masked the payload of `run.link` or `run.file` */
function shareRun(
  { run }: Session,
  { engine }: HostContext,
  masked: unknown,
): SharedRun & { outcome: RunOutcome } {
  run.finishMicrosecond();
  const outcome = engine.observers.outcome(run.cursor.world);
  const { setup, inputs } = (masked as PairedRun | null) ?? {
    setup: run.setup,
    inputs: run.branch.inputs,
  };
  // The state's hash would let a reader test guesses of a password. The page still compares the outcome.
  const hash = masked ? '' : fingerprintOf(run, outcome);
  return { engineVersion: engine.version, setup, inputs, atUs: run.nowUs, hash, outcome };
}

/** A placeholder is as long as its password, so a reply or an output that has another length differs. */
export function hashBehaviour({ run }: Session, { engine }: HostContext): string {
  const { moment, world } = run.cursor;
  const replies = run.cursor.typedCommands().flatMap((command) => command.replies);
  const entries = engine.observers.terminalViews(world).flatMap((view) => view.entries);
  return hashState([
    moment.events,
    world.traceSeq,
    engine.observers.outcome(world),
    replies.map(({ isError }) => isError),
    entries.flatMap((entry) => (entry.kind === 'output' ? toBytes(entry.text).length : [])),
  ]);
}

/**
 * Identifies the state that a replay must reach. The page saves the run after every input, and hashing
 * 1000 nodes or the writes of heavy traffic takes seconds, so such a run is identified by its event
 * counts and outcome instead.
 */
function fingerprintOf(run: Run, outcome: RunOutcome): string {
  const { moment, world } = run.cursor;
  const hasTraffic =
    run.setup.workload.traffic !== undefined ||
    run.branch.inputs.some(({ input }) => input.type === 'workload.set' && input.workload.traffic);
  return run.isHeavy || hasTraffic
    ? hashState([moment.events, world.traceSeq, outcome])
    : run.hash();
}

export function openLink(
  context: HostContext,
  payload: unknown,
  reply: Responder<'run.openLink'>,
): void {
  const { link, listsCommands } = new Checker().record(payload, 'payload');
  decodeLink(link, context.port.codec, readerOf(context), (opened) => {
    if (opened.ok) openWhenReady(context, opened.value, reply, listsCommands === true);
    else reply(opened);
  });
}

export function openFile(
  context: HostContext,
  payload: unknown,
  reply: Responder<'run.openFile'>,
): void {
  const { text } = new Checker().record(payload, 'payload');
  const opened = readRunFile(text, readerOf(context));
  if (opened.ok) openWhenReady(context, opened.value, reply);
  else reply(opened);
}

export function readerOf({ engine }: Pick<HostContext, 'engine'>): RunReader {
  return {
    engineVersion: engine.version,
    refuseConfig: (...directive) => engine.observers.refuseConfig(...directive),
  };
}

function openWhenReady(
  context: HostContext,
  opened: OpenedRun,
  reply: (answer: Answer<RunOpened>) => void,
  listsCommands = false,
): void {
  context.whenReadyFor(opened.run, (refusal) =>
    refusal === null ? openShared(context, opened, reply, listsCommands) : reply(fail(refusal)),
  );
}

/**
 * Opens a shared run at the time stored in its link or file, and checks that the replay gives the
 * same result as the original run. The replay of a failed test then rewinds to the strike.
 */
function openShared(
  context: HostContext,
  { run: shared, dropped }: OpenedRun,
  reply: (answer: Answer<RunOpened>) => void,
  listsCommands: boolean,
): void {
  const session = context.openRun(shared.setup, shared.inputs);
  const { run } = session;
  const { testFailure } = shared;
  let note: SharedNote | null = null;
  const verify = (): SharedNote => {
    const found = context.engine.observers.outcome(run.cursor.world);
    return {
      engineVersion: shared.engineVersion,
      dropped,
      isSameState: run.nowUs === shared.atUs && fingerprintOf(run, found) === shared.hash,
      expected: shared.outcome,
      found,
      ...(testFailure && { testFailure }),
    };
  };
  const answer = (): void => {
    note ??= verify();
    if (listsCommands) run.takeReplies();
    const listed = listsCommands && { commands: run.cursor.typedCommands() };
    reply(ok({ ...describe(session), shared: note, ...listed }));
  };
  if (testFailure === undefined) session.seek(shared.atUs, answer);
  else session.seekVia(shared.atUs, () => (note = verify()), testFailure.atUs, answer);
}
