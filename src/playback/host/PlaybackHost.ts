/**
 * The entry point of the playback layer (`PlaybackHost`), which runs the simulation for the web page. It
 * receives messages from the page, replies to each request, and schedules the simulation's time
 * slices.
 *
 * No exception crosses the worker boundary. An exception in a simulated process crashes only that
 * process (`Run.ts`), and an exception in an observer (a function that reads the state for display)
 * loses only that observer's output. Any other failed assertion ends the run with a `crashed` event
 * that contains the data to reproduce it. The worker itself survives and can open another run.
 */
import { AssertionFailure } from '../../model/base/assert.ts';
import { fail } from '../../model/base/Result.ts';
import type { RunSetup } from '../../model/protocol/RunSetup.ts';
import type { TimedInput } from '../../model/protocol/WorldInput.ts';
import {
  PROTOCOL_VERSION,
  type Answer,
  type RequestName,
  type RequestError,
} from '../../model/protocol/messages.ts';
import type { CrashReport } from '../../model/protocol/CrashReport.ts';
import type { ViewSubscription } from '../../model/protocol/ViewSubscription.ts';
import type { Engine } from '../../simulator/engine/Engine.ts';
import { FramePool } from './FramePool.ts';
import { guardObservers, ObserverError } from './guardObservers.ts';
import type { HostPort } from './HostPort.ts';
import type { FetchDiagnosis, HostContext, Responder } from './HostContext.ts';
import { HANDLERS } from './handlers.ts';
import { InterpreterGate } from './InterpreterGate.ts';
import { EMPTY_SUBSCRIPTION } from './Publisher.ts';
import { Session } from './Session.ts';
import { Run } from './Run.ts';
import { refuseBlockedProgram } from './refuseBlockedProgram.ts';

/**
 * If code that reads the simulation state for display throws, another time slice is scheduled after
 * this delay, to send the remaining UI updates.
 */
const AFTER_FAILURE_MS = 15;

export class PlaybackHost implements HostContext {
  session: Session | null = null;
  /**
   * The data that the page has subscribed to. The subscription is kept across runs, because the
   * visible panels do not change.
   */
  wants: ViewSubscription = EMPTY_SUBSCRIPTION;
  readonly port: HostPort;
  readonly engine: Engine;
  readonly fetchDiagnosis: FetchDiagnosis;
  private readonly interpreters: InterpreterGate;
  private readonly pool = new FramePool();
  /**
   * The reply callbacks of requests that have not been answered yet, by request ID. If the run
   * crashes, all of them get an error.
   */
  private readonly open = new Map<number, Responder<RequestName>>();
  /** The run that is currently being opened, kept for the crash report. */
  private opening: { readonly setup: RunSetup; readonly inputs: readonly TimedInput[] } | null =
    null;
  /**
   * Sequence number of the most recently scheduled time slice. Timer callbacks with a lower number
   * are ignored.
   */
  private turnNumber = 0;
  private dueMs = Infinity;
  /** The blocked programs that the latest request listed. */
  private blocked: unknown;

  constructor(
    port: HostPort,
    engine: Engine,
    fetchDiagnosis: FetchDiagnosis = (done) => done(null),
  ) {
    this.fetchDiagnosis = fetchDiagnosis;
    this.port = port;
    this.interpreters = new InterpreterGate(port);
    const report = (text: string): void =>
      port.post({ kind: 'event', name: 'problem', payload: { text } }, []);
    this.engine = { ...engine, observers: guardObservers(engine.observers, report) };
  }

  start(): void {
    const payload = { protocolVersion: PROTOCOL_VERSION, engineVersion: this.engine.version };
    this.port.post({ kind: 'event', name: 'host.ready', payload }, []);
  }

  /** Handles one message from the page. Never throws: errors are sent back as messages. */
  receive(message: unknown): void {
    const { id, name, payload, buffer, blocked } = (message ?? {}) as Record<string, unknown>;
    if (typeof id === 'number') this.blocked = blocked;
    if (name === 'frame.return') this.pool.giveBack(buffer);
    else if (typeof id === 'number')
      this.whenReadyFor(payload, (refusal) =>
        refusal === null ? this.serve(id, name, payload) : this.answer(id, fail(refusal)),
      );
    this.wake(0);
  }

  whenReadyFor(payload: unknown, go: (refusal: RequestError | null) => void): void {
    this.interpreters.pass(payload, (refusal) => {
      this.guard(
        () => go(refusal ?? refuseBlockedProgram(payload, this.blocked)),
        () => {},
      );
      this.wake(0);
    });
  }

  openRun(setup: RunSetup, inputs: readonly TimedInput[]): Session {
    this.session?.pause();
    const replaced = this.session?.tree ?? null;
    this.closeRun();
    this.opening = { setup, inputs };
    const run = new Run(this.engine, setup, inputs);
    if (run.isHeavy) this.port.createCheckpointFile?.((file) => run.store.attach(file));
    const session = new Session(this.port, this.engine, run, this.pool);
    session.publisher.wants = this.wants;
    session.replaced = replaced;
    this.session = session;
    this.opening = null;
    this.port.post({ kind: 'event', name: 'run.replaced', payload: null }, []);
    return session;
  }

  private closeRun(): void {
    this.session?.run.store.close();
    this.session = null;
  }

  private serve(id: number, name: unknown, payload: unknown): void {
    const handler = HANDLERS[name as RequestName] as
      | ((context: HostContext, payload: unknown, reply: Responder<RequestName>) => void)
      | undefined;
    if (typeof name !== 'string' || !Object.hasOwn(HANDLERS, name) || handler === undefined)
      return this.answer(id, { ok: false, error: unknownRequest(name) });
    this.open.set(id, (answer) => this.answer(id, answer));
    const reply: Responder<RequestName> = (answer) => this.open.get(id)?.(answer);
    this.guard(
      () => handler(this, payload, reply),
      ({ message }) => reply(fail({ code: 'notShown', text: message, params: { text: message } })),
    );
  }

  private answer(id: number, answer: Answer<unknown>): void {
    this.open.delete(id);
    this.port.post({ kind: 'answer', id, answer }, []);
  }

  private wake(delayMs: number): void {
    const dueMs = this.port.nowMs() + delayMs;
    if (dueMs >= this.dueMs) return;
    this.dueMs = dueMs;
    const number = ++this.turnNumber;
    this.port.schedule(delayMs, () => {
      if (number === this.turnNumber) this.turn();
    });
  }

  private turn(): void {
    this.dueMs = Infinity;
    const { session } = this;
    if (session === null) return;
    let waitMs = Infinity;
    this.guard(
      () => {
        waitMs = session.turn();
      },
      () => {
        waitMs = AFTER_FAILURE_MS;
      },
    );
    if (waitMs < Infinity) this.wake(waitMs);
  }

  /**
   * Runs `work` and catches internal errors. An error while reading the state for display
   * (`ObserverError`) leaves the run intact; any other error crashes the run.
   */
  private guard(work: () => void, onObserverFailure: (failure: ObserverError) => void): void {
    try {
      work();
    } catch (thrown) {
      if (thrown instanceof ObserverError) onObserverFailure(thrown);
      else this.crash(thrown instanceof Error ? thrown : new Error(String(thrown)));
    }
  }

  private crash(thrown: Error): void {
    const { session } = this;
    this.closeRun();
    const claim = thrown instanceof AssertionFailure ? thrown.claim : thrown.message;
    for (const reply of this.open.values()) reply({ ok: false, error: crashed(claim) });
    const history = session === null ? this.opening : reproductionOf(session.run);
    this.opening = null;
    if (history === null) return;
    const stack = thrown.stack ?? '';
    const payload = { claim, atUs: session?.run.nowUs ?? 0, stack, ...history };
    this.port.post({ kind: 'event', name: 'crashed', payload }, []);
  }
}

function reproductionOf(run: Run): Pick<CrashReport, 'setup' | 'inputs'> {
  return { setup: run.setup, inputs: run.inputsSoFar() };
}

function unknownRequest(name: unknown): RequestError {
  const shown = String(name).slice(0, 64);
  return {
    code: 'unknownRequest',
    text: `Unknown request '${shown}'.`,
    params: { name: shown },
  };
}

function crashed(claim: string): RequestError {
  return {
    code: 'crashed',
    text: `The simulation stopped with an internal error: ${claim}.`,
    params: { claim },
  };
}
