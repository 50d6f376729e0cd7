/** Replaces the still picture of a figure with its simulation. All figures of a page share one worker. */
import { useMemo, useRef, useSyncExternalStore, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { trustOwnScripts } from '../../app/startup/trustOwnScripts.ts';
import { figureNamed } from '../../../content/guide/chapters.ts';
import { showsDiagram, showsMesh, takesKey } from '../../../content/guide/figureSteps.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import type { WorkerPort } from '../../store/link/WorkerLink.ts';
import { isMotionReduced } from '../../store/settings.ts';
import { requestRedraw } from '../../store/link/redraw.ts';
import { onPaletteChange, refreshPalette } from '../../ui/palette.ts';
import { KeySlotFrame } from '../../views/picture/bar/KeySlotFrame.tsx';
import { ownerOfSlot } from '../../views/picture/bar/ownerOfSlot.ts';
import { CardsSampler } from '../../views/picture/cards/CardsSampler.ts';
import { useRoom } from '../../views/picture/cards/useRoom.ts';
import { pageLanguage } from '../words.ts';
import { Caption } from './Caption.tsx';
import { FigureControls } from './FigureControls.tsx';
import { FigurePicture, type FigureRooms } from './FigurePicture.tsx';
import { FigureRun } from './FigureRun.ts';
import { captionOf, metricText } from './figureText.ts';
import { LiveDiagram } from './LiveDiagram.tsx';
import { LiveMesh } from './LiveMesh.tsx';
import { prepareCards } from './prepareCards.ts';
import { SessionContext } from '../../store/session/context.ts';

/** Below the first width, a figure has the layout for a phone, up to the second. Both match figure.css. */
const WIDE_PX = 720;
const NARROW_MAX_PX = 420;

const { root = '', worker: workerPath = '' } = document.body.dataset;
const language = pageLanguage();
trustOwnScripts(root);
const worker = new Worker(root + workerPath, { type: 'module' });
const hasFailed = new Promise<ErrorEvent>((resolve) => (worker.onerror = resolve));
const prepared = prepareCards(language);
onPaletteChange(requestRedraw);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', refreshPalette);

export async function startFigure(element: HTMLElement): Promise<void> {
  const run = new FigureRun(figureNamed(element.id), connect(), isMotionReduced);
  await Promise.all([run.start(), prepared]);
  const live = element.querySelector('.live');
  if (live === null || run.state.status === 'failed')
    throw new Error(`the figure "${element.id}" could not start`);
  new IntersectionObserver((entries) =>
    run.setInView(entries.at(-1)?.isIntersecting === true),
  ).observe(element);
  const rooms = JSON.parse(element.dataset['rooms'] ?? '') as FigureRooms;
  const reserve = live.querySelector('.reserve')?.textContent ?? '';
  flushSync(() => createRoot(live).render(<LiveFigure {...{ run, rooms, reserve }} />));
  const numbers = document.querySelectorAll<HTMLElement>(`[data-figure="${element.id}"]`);
  const update = (): void => {
    const { facts, state } = run;
    element.dataset['status'] = state.status;
    for (const number of numbers) {
      const text = facts && metricText(number.dataset['metric'] ?? '', facts);
      if (text !== null && text !== number.textContent) number.textContent = text;
    }
  };
  run.subscribe(update);
  update();
}

/** Asks the worker for another simulation. */
function connect(): WorkerPort {
  const { port1, port2 } = new MessageChannel();
  worker.postMessage('connect', [port2]);
  const port: WorkerPort = {
    postMessage: (message, transfer) => port1.postMessage(message, transfer),
    onmessage: null,
    onerror: null,
  };
  port1.onmessage = (event) => port.onmessage?.(event);
  void hasFailed.then((event) => port.onerror?.(event));
  return port;
}

interface LiveFigureProps {
  readonly run: FigureRun;
  readonly rooms: FigureRooms;
  /** The longest caption, whose room every caption takes. */
  readonly reserve: string;
}

function LiveFigure({ run, rooms, reserve }: LiveFigureProps): ReactNode {
  const { figure } = run;
  const state = useSyncExternalStore(run.subscribe, () => run.state);
  const { session } = state;
  const sampler = useMemo(() => new CardsSampler(session), [session]);
  const model = useSyncExternalStore(sampler.subscribe, sampler.model);
  const frame = useRef<HTMLDivElement>(null);
  const framePx = useRoom(frame)?.widthPx ?? 0;
  const size = framePx < WIDE_PX ? 'narrow' : 'wide';
  const widthPx = size === 'wide' ? framePx : Math.min(framePx, NARROW_MAX_PX);
  const at = state.lesson?.at ?? 0;
  const isMesh = showsMesh(figure, at);
  const isDiagram = showsDiagram(figure, at);
  return (
    <SessionContext value={session}>
      <KeySlotFrame
        isShown={takesKey(figure)}
        ownerOf={(slot) => model && ownerOfSlot(model, slot)}
      >
        <div ref={frame} className="frame">
          {isMesh && framePx > 0 && <LiveMesh {...{ rooms, size }} />}
          {isDiagram && framePx > 0 && (
            <LiveDiagram {...{ run, rooms, size }} shown={shownAt(figure, at)} />
          )}
          {!isMesh && !isDiagram && model && framePx > 0 && (
            <FigurePicture {...{ model, rooms, size, widthPx }} />
          )}
        </div>
      </KeySlotFrame>
      <Caption text={state.lesson ? captionOf(state.lesson, language) : ''} reserve={reserve} />
      <FigureControls {...{ figure, state, language, root, run }} />
    </SessionContext>
  );
}
