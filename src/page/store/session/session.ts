/** The object that owns a run in the page, and the workspace that holds one run after another. */
import { createStore } from 'zustand/vanilla';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import { FrameBuffer } from '../link/FrameBuffer.ts';
import { UNOPENED_RUN, type RunState } from '../run.ts';
import { StateOwner } from './StateOwner.ts';
import type { StoreApi } from 'zustand/vanilla';
import type { Answer, RequestName, Requests, RunOpened } from '../../../model/protocol/messages.ts';
import { bidiIsolateNames } from '../bidiIsolateNames.ts';
import { WorkerLink, type EventSink, type WorkerPort } from '../link/WorkerLink.ts';

export const RUN_CLOSED = { code: 'runClosed', text: 'Another run has been opened.' } as const;

/**
 * One run in the page: its requests to the worker, its frames, its state, and the stores that
 * `perRun` and `createRunStore` define, such as the trace and the selection.
 */
export class RunSession extends StateOwner {
  readonly workspace: Workspace;
  readonly frames = new FrameBuffer((buffer) => this.workspace.link?.returnFrame(buffer));
  readonly store = createStore<RunState>(() => UNOPENED_RUN);
  readonly setState = this.store.setState;
  /** The last call of the listener has `isClosed` set. */
  readonly subscribe = this.store.subscribe;

  constructor(workspace: Workspace) {
    super();
    this.workspace = workspace;
  }

  get state(): RunState {
    return this.store.getState();
  }

  /** All inputs of the current branch, including those that a script has scheduled for later. */
  get inputs(): readonly TimedInput[] {
    const { branches, transport } = this.state;
    return branches.find(({ id }) => id === transport.branch)?.inputs ?? [];
  }

  /** A closed run refuses every request, so that a late action cannot reach the next run. */
  readonly ask: Workspace['ask'] = (name, payload) =>
    this.state.isClosed
      ? Promise.resolve({ ok: false, error: RUN_CLOSED })
      : this.workspace.ask(name, payload);

  override dispose(): void {
    this.setState({ isClosed: true });
    this.frames.clear();
    super.dispose();
  }
}

const OPENING_REQUESTS: ReadonlySet<RequestName> = new Set([
  'run.open',
  'run.openLink',
  'run.openFile',
  'run.restore',
  'run.changeSetup',
]);

const NOT_STARTED = { code: 'hostGone', text: 'The simulation has not started yet.' } as const;

/**
 * A place in the page that shows one run after another, such as the playground, a side of Compare
 * or a figure of the guide. It keeps what outlasts a run: the worker, which takes long to load, and
 * the state that `perWorkspace` and `createWorkspaceStore` define, such as the open lesson.
 */
export class Workspace extends StateOwner {
  /** Whether the user can select the nodes and act on them. */
  readonly isInteractive: boolean;
  /** The open run. Before the first run opens, its phase is `loading`. */
  session = new RunSession(this);
  link: WorkerLink | null = null;
  /** The run that the worker is opening. It receives the worker's events, but is not shown yet. */
  #next: RunSession | null = null;
  /** The pending answers to `OPENING_REQUESTS`. */
  readonly #openings = new Set<Promise<unknown>>();
  readonly #openListeners = new Set<() => void>();
  readonly #followers = new Set<() => void>();

  constructor({ isInteractive = true } = {}) {
    super();
    this.isInteractive = isInteractive;
  }

  /** The run that the worker's events describe. */
  get workersRun(): RunSession {
    return this.#next ?? this.session;
  }

  /** Replaces the link. `connectHost` calls this with the listeners that fill the stores. */
  connect(port: WorkerPort, sink: EventSink, onHang?: () => void): void {
    this.#disconnect();
    const events = { ...sink, 'run.replaced': () => this.#prepareNext() };
    this.link = new WorkerLink(
      port,
      events,
      () => this.session.setState({ phase: 'lost' }),
      onHang,
    );
  }

  /** Sends a request about whichever run the worker has. */
  readonly ask = <Name extends RequestName>(
    name: Name,
    payload: Requests[Name][0],
  ): Promise<Answer<Requests[Name][1]>> => {
    if (this.link === null) return Promise.resolve({ ok: false, error: NOT_STARTED });
    const answer = this.link.ask(name, payload);
    if (!OPENING_REQUESTS.has(name)) return answer;
    this.#openings.add(answer);
    void answer.then(() => this.#openings.delete(answer));
    return answer;
  };

  /** Whether the worker may already have another run than the one that is shown. */
  get isReplacingRun(): boolean {
    return this.#openings.size > 0;
  }

  async whenRunIsReplaced(): Promise<void> {
    while (this.isReplacingRun) await Promise.all(this.#openings);
  }

  /** Shows the run that the worker has opened, and disposes of the previous one. */
  open({ setup, summary, nowUs, tree, shared }: RunOpened, visitId: string): void {
    const previous = this.session;
    const next = this.workersRun;
    this.#next = null;
    next.setState({
      phase: 'running',
      engineVersion: previous.state.engineVersion,
      isLive: previous.state.isLive,
      setup,
      summary: bidiIsolateNames(summary),
      transport: { ...next.state.transport, nowUs, branch: tree?.branch ?? 0 },
      branches: tree?.branches ?? next.state.branches,
      sharedNote: shared ?? null,
      sharedAtUs: shared ? nowUs : null,
      testFailure: shared?.testFailure ?? null,
      linkError: null,
      visitId,
    });
    if (next === previous) return;
    this.session = next;
    previous.dispose();
    // A lesson must close before its followers take the new run's inputs for the learner's.
    for (const listener of this.#openListeners) listener();
    for (const follower of this.#followers) follower();
  }

  /** Calls the listener whenever another run has opened. Returns a function that unsubscribes. */
  readonly onOpen = (listener: () => void): (() => void) => {
    this.#openListeners.add(listener);
    return () => void this.#openListeners.delete(listener);
  };

  /** Subscribes to a store of whichever run is open. Opening another run counts as a change. */
  follow<State>(
    storeOf: (session: RunSession) => StoreApi<State>,
    listener: (state: State, previous: State) => void,
  ): () => void {
    const listen = (session: RunSession): (() => void) =>
      storeOf(session).subscribe((...states) => session === this.session && listener(...states));
    let followed = this.session;
    let unsubscribe = listen(followed);
    const moveOn = (): void => {
      const previous = followed;
      followed = this.session;
      unsubscribe();
      unsubscribe = listen(followed);
      listener(storeOf(followed).getState(), storeOf(previous).getState());
    };
    this.#followers.add(moveOn);
    return () => {
      this.#followers.delete(moveOn);
      unsubscribe();
    };
  }

  /** Follows the state of whichever run is open. */
  subscribe(listener: (run: RunState, previous: RunState) => void): () => void {
    return this.follow(({ store }) => store, listener);
  }

  /** Ends the worker, and disposes of the open run. */
  override dispose(): void {
    this.#disconnect();
    this.session.dispose();
    super.dispose();
  }

  #prepareNext(): void {
    this.#next?.dispose();
    this.#next = new RunSession(this);
    // A view may compare a frame's serial with one that it has drawn of the previous run.
    this.#next.frames.serial = this.session.frames.serial + 1;
    this.#next.inherit(this.session);
  }

  #disconnect(): void {
    this.link?.close();
    this.link = null;
    this.#next?.dispose();
    this.#next = null;
    this.session.frames.clear();
  }
}
