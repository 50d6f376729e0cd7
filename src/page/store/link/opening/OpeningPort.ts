/**
 * A worker port that shows the first run before the worker has loaded.
 *
 * The page first plays a recording of that run, made at build time. Meanwhile the engine loads,
 * simulates up to a time just ahead of the playback, and takes over from there. The switch is
 * seamless because a run depends only on its seed and inputs. If the user acts earlier, the
 * recording stops and the engine applies the action at exactly that time.
 */
import type { RequestName, ToHost, ToPage } from '../../../../model/protocol/messages.ts';
import type { Opening, EventMessage } from '../../../../model/protocol/Opening.ts';
import type { WorkerPort } from '../WorkerLink.ts';
import { Playback } from './Playback.ts';

/**
 * While the worker loads, the page plays a recording of the first seconds. The engine then seeks
 * this far past the time on screen, so that it is ready before the recording gets there.
 */
const LEAD_MS = 150;
/**
 * If the engine is at most this far behind the time on screen, the recording stops and waits for
 * it. The engine needs only a few frames for that, and would have to start again if it ran ahead
 * and the user then acted.
 */
const SHORT_GAP_US = 1_000_000;
/**
 * IDs of this port's own requests. They are negative because the page's request IDs count up from
 * 1.
 */
const CATCH_UP = -1;
const PLAY = -2;

/**
 * Read-only requests. They can be queued while the prerecorded first seconds of the run continue to
 * play.
 */
const READ_ONLY_REQUESTS: ReadonlySet<RequestName> = new Set([
  'run.address',
  'run.ahead',
  'run.file',
  'run.hash',
  'run.link',
  'run.try',
  'branch.list',
  'inspect.node',
  'inspect.settings',
  'inspect.builtSetup',
  'inspect.builtDeployment',
  'inspect.slot',
  'inspect.keys',
  'inspect.slotReport',
  'inspect.distribution',
  'operator.dryRun',
  'load.plan',
  'load.remedies',
  'messages.capture',
  'messages.preview',
  'console.commands',
  'config.read',
]);

/** The engine applies these requests only after a seek in progress has finished. */
const INPUT_REQUESTS: ReadonlySet<RequestName> = new Set(['input.give', 'input.giveAll']);

type Request = Exclude<ToHost, { readonly name: 'frame.return' }>;

export class OpeningPort implements WorkerPort {
  onmessage: WorkerPort['onmessage'] = null;
  onerror: WorkerPort['onerror'] = null;
  readonly #worker: WorkerPort;
  /**
   * The prerecorded first seconds of the default run. Null until they have loaded, and again after
   * the worker has taken over.
   */
  #opening: Opening | null = null;
  /**
   * The player of the prerecorded first seconds, or null until the page opens the run that was
   * recorded.
   */
  #playback: Playback | null = null;
  #isWorkerReady = false;
  /** The simulated time that the engine was asked to reach, or null before that request. */
  #goalUs: number | null = null;
  /**
   * Whether the engine has simulated up to `#goalUs` and is waiting for the playback of the
   * prerecorded run to reach the same time.
   */
  #hasArrived = false;
  /**
   * Whether a `transport.play` request is in flight. Until the engine has handled it, the engine
   * may still report that it is paused.
   */
  #isStarting = false;
  #hasSentPlay = false;
  /**
   * Requests from the page that are queued until the engine has caught up with the time on screen.
   */
  #waiting: Request[] = [];
  /**
   * Events that the engine sent while it was catching up with the prerecorded run on screen. They
   * are delivered when the engine takes over.
   */
  #early: EventMessage[] = [];

  constructor(worker: WorkerPort, opening: Promise<Opening | null>) {
    this.#worker = worker;
    worker.onmessage = ({ data }) => this.#receive(data);
    worker.onerror = (event) => {
      this.#playback?.stop();
      this.onerror?.(event);
    };
    void opening.then((come) => {
      if (come === null || this.#isWorkerReady) return;
      this.#opening = come;
      this.#deliver(come.ready);
    });
  }

  postMessage(message: ToHost, transfer: Transferable[]): void {
    const opening = this.#opening;
    if (opening === null || message.name === 'view.subscribe')
      this.#worker.postMessage(message, transfer);
    else if (message.name === 'frame.return') return;
    else if (this.#playback === null) this.#begin(message, opening);
    else this.#take(message, this.#playback);
  }

  terminate(): void {
    this.#playback?.stop();
    this.#worker.terminate?.();
  }

  /**
   * Handles the page's first request. Unless it opens the run that was recorded at build time, the
   * recording is discarded and the worker handles everything.
   */
  #begin(message: Request, opening: Opening): void {
    const isRecorded =
      message.name === 'run.open' &&
      JSON.stringify(message.payload) === JSON.stringify(opening.request);
    if (!isRecorded) {
      this.#opening = null;
      this.#worker.postMessage(message, []);
      return;
    }
    this.#playback = new Playback(opening, (event) => this.#deliver(event));
    this.#deliver({ kind: 'event', name: 'run.replaced', payload: null });
    this.#answer(message, opening.answer);
    this.#catchUp();
  }

  #take(message: Request, playback: Playback): void {
    if (message.name === 'transport.play' && !playback.hasBegun) {
      playback.play();
      this.#answer(message, null);
      return;
    }
    this.#waiting.push(message);
    if (READ_ONLY_REQUESTS.has(message.name)) return;
    playback.stop();
    if (this.#hasArrived) this.#catchUp();
    else this.#sendAhead(playback);
  }

  #receive(message: ToPage): void {
    if (message.kind === 'event' && message.name === 'host.ready') this.#isWorkerReady = true;
    if (message.kind === 'event' && message.name === 'transport.state' && this.#isStarting) return;
    if (message.kind === 'answer' && message.id < 0) this.#onAnswer(message.id);
    else if (this.#playback === null || message.kind === 'answer') this.#deliver(message);
    // The engine opens the run that is already on the screen.
    else if (message.name !== 'host.ready' && message.name !== 'run.replaced')
      this.#receiveEarly(message);
  }

  #receiveEarly(message: EventMessage): void {
    if (message.name === 'frame') {
      const { buffer } = message.payload;
      this.#worker.postMessage({ name: 'frame.return', buffer }, [buffer]);
    } else if (message.name === 'crashed') {
      this.#deliver(message);
      this.#end();
    } else if (message.name !== 'transport.state') this.#early.push(message);
  }

  /**
   * Asks the engine to advance to the simulated time that the prerecorded run will be showing by
   * the time the engine is ready. The first request is sent while the worker is still loading, so
   * that the engine simulates the start of the run while the page renders its first screen.
   */
  #catchUp(): void {
    const opening = this.#opening;
    const playback = this.#playback;
    if (opening === null || playback === null) return;
    const atUs = playback.momentIn(LEAD_MS);
    if (this.#goalUs !== null && atUs >= this.#goalUs)
      this.#order({ id: CATCH_UP, name: 'transport.seek', payload: { atUs } });
    else {
      // Open the run at the target time. If the engine has already passed that time, reopen the run
      // instead of seeking back, because an action after a backward seek would create a new branch
      // of the run's history.
      this.#early = [];
      this.#order({ id: CATCH_UP, name: 'run.open', payload: { ...opening.request, atUs } });
    }
    this.#goalUs = atUs;
    this.#hasArrived = false;
    this.#sendAhead(playback);
  }

  /**
   * Sends the user's inputs as soon as the engine is seeking to the time at which the recording
   * stopped. This saves a round trip through the page's main thread, which is busy at this point.
   * Other actions, such as a pause, would interrupt the seek, so they wait until the seek has ended.
   */
  #sendAhead(playback: Playback): void {
    if (!playback.hasBegun || playback.isPlaying || playback.shownUs !== this.#goalUs) return;
    const actions = this.#waiting.filter(({ name }) => !READ_ONLY_REQUESTS.has(name));
    if (!actions.every(({ name }) => INPUT_REQUESTS.has(name))) return;
    this.#play();
    for (const message of actions) this.#order(message);
    this.#waiting = this.#waiting.filter((message) => !actions.includes(message));
  }

  #play(): void {
    if (this.#hasSentPlay) return;
    this.#hasSentPlay = true;
    this.#isStarting = true;
    this.#order({ id: PLAY, name: 'transport.play', payload: null });
  }

  #onAnswer(id: number): void {
    if (id === PLAY) this.#isStarting = false;
    const goalUs = this.#goalUs;
    const playback = this.#playback;
    if (id !== CATCH_UP || goalUs === null || playback === null) return;
    this.#hasArrived = true;
    if (playback.shownUs === goalUs) this.#handOver(playback);
    else if (playback.isPlaying && playback.shownUs < goalUs)
      playback.stopAt(goalUs, () => this.#handOver(playback));
    else {
      if (playback.hasBegun && playback.shownUs - goalUs <= SHORT_GAP_US) playback.stop();
      this.#catchUp();
    }
  }

  /** Switches from the prerecorded run to the engine, which has now reached the displayed time. */
  #handOver(playback: Playback): void {
    playback.stop();
    for (const message of this.#early) this.#deliver(message);
    if (playback.hasBegun) this.#play();
    this.#end();
  }

  /**
   * Stops playing the prerecorded run. From now on, messages pass directly between the page and the
   * worker.
   */
  #end(): void {
    this.#playback?.stop();
    [this.#opening, this.#playback] = [null, null];
    for (const message of this.#waiting) this.#order(message);
    [this.#early, this.#waiting] = [[], []];
  }

  #order(message: Request): void {
    this.#worker.postMessage(message, []);
  }

  #answer({ id }: Request, value: unknown): void {
    this.#deliver({ kind: 'answer', id, answer: { ok: true, value } });
  }

  #deliver(message: ToPage): void {
    this.onmessage?.({ data: message } as MessageEvent<ToPage>);
  }
}
