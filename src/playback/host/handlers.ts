/**
 * The simulation worker's request handlers. Each validates its request, executes it, and replies
 * either immediately or on completion.
 *
 * Payloads are typed as `unknown`, because the worker cannot rely on the page sending the declared
 * type.
 */
import { listCommands } from './listCommands.ts';
import { assert } from '../../model/base/assert.ts';
import { fail, ok, type Result } from '../../model/base/Result.ts';
import { whenResolved } from '../../model/base/whenResolved.ts';
import type {
  Answer,
  DiagnosisRequest,
  RequestName,
  Requests,
  RequestError,
  RunOpened,
} from '../../model/protocol/messages.ts';
import type { WorldInput } from '../../model/protocol/WorldInput.ts';
import { branchSummary } from './Branch.ts';
import { Checker } from '../../model/formats/validation/Checker.ts';
import { checkBranchTree } from '../../model/formats/validation/checkBranchTree.ts';
import { checkHistory } from '../../model/formats/validation/checkHistory.ts';
import { checkInput, checkInputs } from '../../model/formats/validation/checkInput.ts';
import { readGlide, readStep, readTopic, readUntil } from './checkLaterRequest.ts';
import { readTimeUs, readSpeed, readWants } from './checkRequest.ts';
import type { HostContext, Responder } from './HostContext.ts';
import type { Session } from './Session.ts';
import { giveTogether } from './giveTogether.ts';
import { playTrial } from '../../analysis/runs/breaking/playTrial.ts';
import { measureRuns } from '../../analysis/runs/experiments/measureRuns.ts';
import { readConfig } from './readConfig.ts';
import { describe } from './describeRun.ts';
import {
  hashBehaviour,
  openFile,
  openLink,
  writeAddress,
  writeFile,
  writeLink,
} from './sharing.ts';
import { onCapture, onPreview } from './messageHandlers.ts';
import {
  onConsoleForecast,
  onConsoleRead,
  onDryRun,
  onLookAhead,
  onRunFacts,
  onRunResult,
  onTryRun,
} from './previewHandlers.ts';
import { answerDistribution, answerKeys, answerSlotReport } from './browseRequests.ts';
import { onCompleteLine, onListFiles, onReadFile } from './terminalHandlers.ts';
import { onMomentsAhead, onMomentsOfPosition } from './moments/momentHandlers.ts';
import { onLoadPlan, onLoadRemedies } from './loadHandlers.ts';

type Handler<K extends RequestName> = (
  context: HostContext,
  payload: unknown,
  reply: Responder<K>,
) => void;

export const HANDLERS: { readonly [K in RequestName]: Handler<K> } = {
  'run.open': onRunOpen,
  'run.restore': onRestore,
  'run.changeSetup': withRun((session, context, payload, reply) => {
    const { setup } = new Checker().record(payload, 'payload');
    onRestore(context, { ...session.tree, setup }, reply);
  }),
  'run.try': onTryRun,
  'run.facts': onRunFacts,
  'run.moments': (context, payload, reply) =>
    payload === null
      ? withRun<'run.moments'>(({ run }) => reply(ok(run.cursor.listMoments())))(
          context,
          null,
          reply,
        )
      : onMomentsOfPosition(context, payload, reply),
  'run.momentsAhead': withRun(onMomentsAhead),
  'run.result': onRunResult,
  'run.trial': (context, payload, reply) => reply(playTrial(context.engine, payload)),
  'run.measure': ({ engine, port }, payload, reply) =>
    reply(
      measureRuns(engine, payload, (share) =>
        port.post({ kind: 'event', name: 'measure.progress', payload: share }, []),
      ),
    ),
  'run.diagnose': withDiagnosis('run.diagnose'),
  'run.resilience': withDiagnosis('run.resilience'),
  'run.upgrade': withDiagnosis('run.upgrade'),
  'files.check': ({ port }, payload, reply) =>
    port.checkFiles ? port.checkFiles(payload, reply) : reply(fail(NO_DIAGNOSIS)),
  'run.ahead': withRun(onLookAhead),
  'run.again': withRun(onAgain),
  'run.free': withRun((session, _context, _payload, reply) => {
    session.free();
    reply(ok(null));
  }),
  'run.attach': withRun((session, _context, _payload, reply) => reply(ok(describe(session)))),
  'run.openLink': openLink,
  'run.openFile': openFile,
  'run.link': withRun((session, context, payload, reply) =>
    writeLink(session, context, payload, reply),
  ),
  'run.address': withRun((session, context, _payload, reply) =>
    writeAddress(session, context, reply),
  ),
  'run.file': withRun((session, context, payload, reply) =>
    reply(writeFile(session, context, payload)),
  ),
  'run.hash': withRun((session, _context, _payload, reply) => reply(ok(session.run.hash()))),
  'run.behaviour': withRun((session, context, _payload, reply) =>
    reply(ok(hashBehaviour(session, context))),
  ),
  'transport.play': now((session) => session.play()),
  'transport.pause': now((session) => session.pause()),
  'transport.speed': now((session, check, payload) => {
    const speed = readSpeed(check, payload);
    if (check.error === null) session.setSpeed(speed);
  }),
  'transport.hurry': now((session, check, payload) => {
    const speed = readSpeed(check, payload);
    if (check.error === null) session.hurry(speed);
  }),
  'transport.step': withRun((session, _context, payload, reply) => {
    const check = new Checker();
    const { by, back } = readStep(check, payload);
    if (check.error !== null) return reply(fail(check.error));
    session.step(by, back, () => reply(ok(null)));
  }),
  'transport.runUntil': now((session, check, payload) => {
    const until = readUntil(check, payload, session.run.nowUs);
    if (until !== null) session.play(until);
  }),
  'transport.glide': now((session, check, payload) => {
    const { legs, stops } = readGlide(check, payload);
    if (check.error === null) session.glide(legs, stops);
  }),
  'transport.seek': onSeek,
  'input.give': withRun((session, _context, payload, reply) => {
    const input = checkInput(payload, session.run.nodeCount);
    reply(input.ok ? session.give(input.value) : input);
  }),
  'input.giveAll': withRun((session, _context, payload, reply) => {
    let hasBegun = false;
    const answer = giveTogether(payload, session.run.nodeCount, (input) => {
      const given = session.give(input, hasBegun);
      hasBegun ||= given.ok;
      return given;
    });
    void whenResolved(answer, reply);
  }),
  'branch.tree': withRun((session, _context, _payload, reply) => reply(ok(session.tree))),
  'branch.switch': withRun(onBranchSwitch),
  'branch.list': now((session) => session.run.branches.map(branchSummary)),
  'view.subscribe': onSubscribe,
  'view.publish': withRun((session, _context, _payload, reply) => {
    session.publisher.publishNow(session.transport);
    reply(ok(null));
  }),
  'inspect.node': withRun((session, context, payload, reply) => {
    const check = new Checker();
    const { node, topic } = readTopic(check, payload, session.run.nodeCount);
    if (check.error !== null) return reply(fail(check.error));
    reply(ok(context.engine.observers.inspectNode(session.run.cursor.world, node, topic)));
  }),
  'inspect.settings': withRun((session, context, _payload, reply) =>
    reply(ok(context.engine.observers.settingsView(session.run.cursor.world))),
  ),
  'inspect.builtDeployment': withRun((session, context, _payload, reply) =>
    reply(ok(context.engine.observers.builtDeployment(session.run.cursor.world))),
  ),
  'inspect.builtSetup': withRun((session, context, _payload, reply) =>
    reply(ok(context.engine.observers.builtSetup(session.run.cursor.world))),
  ),
  'terminal.complete': withRun(onCompleteLine),
  'terminal.files': withRun(onListFiles),
  'terminal.readFile': withRun(onReadFile),
  'inspect.keys': withRun(({ run }, { engine }, payload, reply) =>
    reply(answerKeys(engine, run.cursor.world, payload)),
  ),
  'inspect.slotReport': withRun(({ run }, { engine }, payload, reply) =>
    reply(answerSlotReport(engine, run.cursor.world, payload)),
  ),
  'inspect.distribution': withRun(({ run }, { engine }, payload, reply) =>
    reply(answerDistribution(engine, run.cursor.world, payload)),
  ),
  'inspect.slot': withRun((session, context, payload, reply) => {
    const check = new Checker();
    const given = check.record(payload, 'payload');
    const key = check.bytes(given['key'], 'key', 65_536);
    const last = session.run.nodeCount - 1;
    const seenBy = check.whole(given['seenBy'], 'seenBy', -1, last);
    if (check.error !== null) return reply(fail(check.error));
    reply(ok(context.engine.observers.inspectSlot(session.run.cursor.world, key, seenBy)));
  }),
  'messages.capture': withRun(({ run }, context, payload, reply) =>
    onCapture(() => run, context, payload, reply),
  ),
  'messages.preview': withRun(({ run }, context, payload, reply) =>
    onPreview(run, context, payload, reply),
  ),
  'operator.dryRun': withRun(onDryRun),
  'load.plan': withRun(onLoadPlan),
  'load.remedies': onLoadRemedies,
  'console.forecast': withRun(onConsoleForecast),
  'console.read': withRun(onConsoleRead),
  'console.commands': ({ engine, session }, payload, reply) => {
    reply(ok(listCommands(engine, payload, session?.run.setup.server)));
  },
  'config.read': (context, payload, reply) => reply(readConfig(context.engine.observers, payload)),
  'workload.set': withRun((session, _context, payload, reply) => {
    const input: WorldInput = { type: 'workload.set', workload: payload as never };
    const checked = checkInput(input, session.run.nodeCount);
    reply(checked.ok ? session.give(checked.value) : checked);
  }),
  'debug.crash': now(() => assert(false, 'a crash is never requested as an input')),
};

const NO_RUN: RequestError = { code: 'noRun', text: 'No run is open.' };

/** Creates a handler that acts on the open run as soon as no seek or step is in progress. */
function withRun<K extends RequestName>(
  act: (session: Session, context: HostContext, payload: unknown, reply: Responder<K>) => void,
): Handler<K> {
  const handle: Handler<K> = (context, payload, reply) => {
    const { session } = context;
    if (session === null) return reply(fail(NO_RUN));
    session.whenIdle(() => {
      // A request that waited ahead of this one may have reopened the run.
      if (context.session === session) act(session, context, payload, reply);
      else handle(context, payload, reply);
    });
  };
  return handle;
}

/** Creates a handler that acts on the open run immediately, even during a seek or step. */
function now<K extends RequestName, T extends Requests[K][1]>(
  act: (session: Session, check: Checker, payload: unknown) => T | void,
): Handler<K> {
  return (context, payload, reply) => {
    if (context.session === null) return reply(fail(NO_RUN));
    const check = new Checker();
    const value = act(context.session, check, payload) ?? null;
    reply(check.error === null ? ok(value as Requests[K][1]) : fail(check.error));
  };
}

function onRunOpen(context: HostContext, payload: unknown, reply: Responder<'run.open'>): void {
  const checked = checkHistory(context.engine, payload, 'atUs');
  if (!checked.ok) return reply(checked);
  const { setup, inputs, momentUs } = checked.value;
  const session = context.openRun(setup, inputs);
  const opened = (): void => reply(ok(describe(session)));
  if (momentUs === 0) opened();
  else session.seek(momentUs, opened);
}

function onRestore(
  context: HostContext,
  payload: unknown,
  reply: (answer: Answer<RunOpened>) => void,
): void {
  const checked = checkBranchTree(context.engine, payload);
  if (!checked.ok) return reply(checked);
  const session = context.openRun(checked.value.setup, []);
  session.restore(checked.value, () => reply(ok(describe(session))));
}

function onSeek(context: HostContext, payload: unknown, reply: Responder<'transport.seek'>): void {
  const { session } = context;
  if (session === null) return reply(fail(NO_RUN));
  const check = new Checker();
  const atUs = readTimeUs(check, check.record(payload, 'payload'));
  if (check.error !== null) return reply(fail(check.error));
  session.seek(atUs, () => reply(ok(null)));
}

function onAgain(
  session: Session,
  _context: HostContext,
  payload: unknown,
  reply: Responder<'run.again'>,
): void {
  const check = new Checker();
  const given = check.record(payload, 'payload');
  const atUs = readTimeUs(check, given);
  const inputs = checkInputs(given['inputs'], session.run.nodeCount);
  if (!inputs.ok) return reply(inputs);
  if (inputs.value.some((input) => input.atUs < atUs))
    check.refuse('badMoment', 'An action cannot take place before the start of its branch.');
  if (check.error !== null) return reply(fail(check.error));
  session.again(atUs, inputs.value, () => reply(ok(null)));
}

function onBranchSwitch(
  session: Session,
  _context: HostContext,
  payload: unknown,
  reply: Responder<'branch.switch'>,
): void {
  const { branch } = new Checker().record(payload, 'payload');
  const text = 'There is no such branch.';
  const unknown: Result<null, RequestError> = fail({ code: 'noBranch', text });
  session.switchTo(branch as number, (isThere) => reply(isThere ? ok(null) : unknown));
}

function onSubscribe(
  context: HostContext,
  payload: unknown,
  reply: Responder<'view.subscribe'>,
): void {
  const check = new Checker();
  const run = context.session?.run;
  const last = run === undefined ? -1 : run.nodeCount - 1;
  const wants = readWants(check, payload);
  if (check.error !== null) return reply(fail(check.error));
  // Clamp `seenBy`, the index of the node whose slot table the UI shows. This choice is kept when
  // another run is opened, so it may refer to a node that the current run does not have.
  context.wants = { ...wants, seenBy: Math.min(wants.seenBy, Math.max(last, -1)) };
  if (context.session !== null) context.session.show(context.wants);
  reply(ok(null));
}

const NO_DIAGNOSIS: RequestError = {
  code: 'notDownloaded',
  text: 'The diagnosis could not be downloaded. Check your connection and reload the page.',
};

function withDiagnosis(name: DiagnosisRequest) {
  return (context: HostContext, payload: unknown, reply: (answer: Answer<null>) => void): void => {
    context.fetchDiagnosis((answer) => {
      if (answer === null) reply(fail(NO_DIAGNOSIS));
      else answer(name, context, payload, reply);
    });
  };
}
