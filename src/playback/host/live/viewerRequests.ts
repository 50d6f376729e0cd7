/**
 * Handles the requests of a browser page that is attached to a simulation with real clients. The
 * page sends the same requests as it would to its Web Worker, but not all of them are supported
 * here.
 */
import { listCommands } from '../listCommands.ts';
import { fail, ok, type Result } from '../../../model/base/Result.ts';
import { whenResolved, type Awaitable } from '../../../model/base/whenResolved.ts';
import type {
  Answer,
  RequestName,
  Requests,
  RequestError,
  DiagnosisRequest,
} from '../../../model/protocol/messages.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import { Checker } from '../../../model/formats/validation/Checker.ts';
import { checkInput } from '../../../model/formats/validation/checkInput.ts';
import { readStep, readTopic } from '../checkLaterRequest.ts';
import { readTimeUs, readWants } from '../checkRequest.ts';
import { giveTogether } from '../giveTogether.ts';
import { readConfig } from '../readConfig.ts';
import type { StepBy } from '../stepJob.ts';
import type { EngineWorld } from '../../../simulator/engine/Engine.ts';
import type { Publisher } from '../Publisher.ts';
import type { LiveWorld } from './LiveWorld.ts';
import { answerDistribution, answerKeys, answerSlotReport } from '../browseRequests.ts';

export type InputResult = Answer<{ readonly branched: boolean; readonly branch: number }>;

/** The interface that request handlers use to act on a page's view of a live simulation. */
export interface Viewer {
  readonly live: LiveWorld;
  readonly publisher: Publisher;
  /** The simulation currently shown on the page. */
  readonly world: EngineWorld;
  give(input: WorldInput): Awaitable<InputResult>;
  /** Returns a function that applies all inputs at the same simulated time as the first one. */
  giveAtOnce(): (input: WorldInput) => Awaitable<InputResult>;
  seek(atUs: number, done: () => void): void;
  /** Leaves the rewound view, and shows the current state of the running simulation again. */
  follow(): void;
  step(by: StepBy, isBack: boolean, done: () => void): void;
  /** Replays a part of the retained history, and replies with its messages. */
  capture(payload: unknown, reply: Reply<'messages.capture'>): void;
  /** Starts what-if simulations on copies of the live simulation in its current state. */
  beginTrials(name: DiagnosisRequest, reply: (answer: Answer<null>) => void): void;
}

type Reply<K extends RequestName> = (answer: Answer<Requests[K][1]>) => void;
type Handler<K extends RequestName> = (viewer: Viewer, payload: unknown, reply: Reply<K>) => void;

const NO_OPEN: RequestError = {
  code: 'liveNoOpen',
  text: 'This page is attached to a bridge. Open other runs in a separate page.',
};
const NO_PACE: RequestError = {
  code: 'liveNoPace',
  text: 'Real clients are connected, so the simulation cannot be paused, slowed down or sped up.',
};

const NO_DRY_RUN: RequestError = {
  code: 'liveNoForesight',
  text: 'Real clients are connected, so the simulation cannot predict what happens next.',
};

const HANDLERS: { readonly [K in RequestName]?: Handler<K> } = {
  'run.attach': (viewer, _payload, reply) => {
    const { live, publisher } = viewer;
    reply(ok({ setup: live.setup, summary: publisher.summarize(), nowUs: live.nowUs }));
  },
  'run.open': refuse(NO_OPEN),
  'run.restore': refuse(NO_OPEN),
  'run.changeSetup': refuse(NO_OPEN),
  'run.try': refuse(NO_OPEN),
  'run.facts': refuse(NO_OPEN),
  'run.moments': refuse(NO_OPEN),
  'run.momentsAhead': refuse(NO_DRY_RUN),
  'run.result': refuse(NO_OPEN),
  'run.trial': refuse(NO_OPEN),
  'run.measure': refuse(NO_OPEN),
  'run.upgrade': refuse(NO_OPEN),
  'files.check': refuse(NO_OPEN),
  'run.diagnose': (viewer, _payload, reply) => viewer.beginTrials('run.diagnose', reply),
  'run.resilience': (viewer, _payload, reply) => viewer.beginTrials('run.resilience', reply),
  'operator.dryRun': refuse(NO_DRY_RUN),
  'load.plan': refuse(NO_DRY_RUN),
  'load.remedies': refuse(NO_DRY_RUN),
  'console.forecast': refuse(NO_DRY_RUN),
  'console.read': refuse(NO_DRY_RUN),
  'messages.capture': (viewer, payload, reply) => viewer.capture(payload, reply),
  'messages.preview': refuse(NO_DRY_RUN),
  'run.openLink': refuse(NO_OPEN),
  'run.openFile': refuse(NO_OPEN),
  'run.link': refuse(NO_OPEN),
  'run.address': refuse(NO_OPEN),
  'run.file': refuse(NO_OPEN),
  'run.hash': refuse(NO_OPEN),
  'run.behaviour': refuse(NO_OPEN),
  'branch.switch': refuse(NO_OPEN),
  'branch.tree': refuse(NO_OPEN),
  'debug.crash': refuse(NO_OPEN),
  'transport.pause': refuse(NO_PACE),
  'view.publish': refuse(NO_PACE),
  'transport.speed': refuse(NO_PACE),
  'transport.hurry': refuse(NO_PACE),
  'transport.runUntil': refuse(NO_PACE),
  'transport.play': (viewer, _payload, reply) => {
    viewer.follow();
    reply(ok(null));
  },
  'transport.seek': (viewer, payload, reply) => {
    const check = new Checker();
    const atUs = readTimeUs(check, check.record(payload, 'payload'));
    if (check.error !== null) return reply(fail(check.error));
    viewer.seek(atUs, () => reply(ok(null)));
  },
  'transport.step': (viewer, payload, reply) => {
    const check = new Checker();
    const { by, back } = readStep(check, payload);
    if (check.error !== null) return reply(fail(check.error));
    viewer.step(by, back, () => reply(ok(null)));
  },
  'input.give': (viewer, payload, reply) => give(viewer, payload, reply),
  'input.giveAll': (viewer, payload, reply) =>
    void whenResolved(giveTogether(payload, nodesOf(viewer), viewer.giveAtOnce()), reply),
  'workload.set': (viewer, payload, reply) =>
    give(viewer, { type: 'workload.set', workload: payload }, reply),
  'branch.list': (_viewer, _payload, reply) => reply(ok([])),
  'view.subscribe': (viewer, payload, reply) => {
    const check = new Checker();
    const wants = readWants(check, payload);
    if (check.error !== null) return reply(fail(check.error));
    const last = nodesOf(viewer) - 1;
    viewer.publisher.wants = { ...wants, seenBy: Math.min(wants.seenBy, last) };
    viewer.publisher.noteChange();
    reply(ok(null));
  },
  'inspect.node': (viewer, payload, reply) => {
    const check = new Checker();
    const { node, topic } = readTopic(check, payload, nodesOf(viewer));
    if (check.error !== null) return reply(fail(check.error));
    reply(ok(viewer.live.engine.observers.inspectNode(viewer.world, node, topic)));
  },
  'inspect.settings': (viewer, _payload, reply) =>
    reply(ok(viewer.live.engine.observers.settingsView(viewer.world))),
  'inspect.builtDeployment': (viewer, _payload, reply) =>
    reply(ok(viewer.live.engine.observers.builtDeployment(viewer.world))),
  'inspect.builtSetup': (viewer, _payload, reply) =>
    reply(ok(viewer.live.engine.observers.builtSetup(viewer.world))),
  'inspect.keys': (viewer, payload, reply) =>
    reply(answerKeys(viewer.live.engine, viewer.world, payload)),
  'inspect.slotReport': (viewer, payload, reply) =>
    reply(answerSlotReport(viewer.live.engine, viewer.world, payload)),
  'inspect.distribution': (viewer, payload, reply) =>
    reply(answerDistribution(viewer.live.engine, viewer.world, payload)),
  'inspect.slot': (viewer, payload, reply) => {
    const check = new Checker();
    const given = check.record(payload, 'payload');
    const key = check.bytes(given['key'], 'key', 65_536);
    const seenBy = check.whole(given['seenBy'], 'seenBy', -1, nodesOf(viewer) - 1);
    if (check.error !== null) return reply(fail(check.error));
    reply(ok(viewer.live.engine.observers.inspectSlot(viewer.world, key, seenBy)));
  },
  'config.read': (viewer, payload, reply) =>
    reply(readConfig(viewer.live.engine.observers, payload)),
  'console.commands': (viewer, payload, reply) => {
    reply(ok(listCommands(viewer.live.engine, payload, viewer.live.setup.server)));
  },
};

/** Returns the number of nodes at the time shown on the page. */
function nodesOf({ live, world }: Viewer): number {
  return live.engine.observers.nodeCount(world);
}

function refuse<K extends RequestName>(error: RequestError): Handler<K> {
  return (_viewer, _payload, reply) => reply(fail(error));
}

function give(viewer: Viewer, input: unknown, reply: (answer: InputResult) => void): void {
  const checked: Result<WorldInput, RequestError> = checkInput(input, nodesOf(viewer));
  void whenResolved(checked.ok ? viewer.give(checked.value) : checked, reply);
}

/** Handles one request, and replies either immediately or on completion. */
export function answerRequest(
  viewer: Viewer,
  name: unknown,
  payload: unknown,
  reply: (answer: Answer<unknown>) => void,
): void {
  const isKnown = typeof name === 'string' && Object.hasOwn(HANDLERS, name);
  const handler = isKnown ? HANDLERS[name as RequestName] : undefined;
  if (handler === undefined) {
    const shown = typeof name === 'string' ? name.slice(0, 64) : typeof name;
    const text = `Unknown request '${shown}'.`;
    return reply(fail({ code: 'unknownRequest', text, params: { name: shown } }));
  }
  (handler as Handler<RequestName>)(viewer, payload, reply);
}
