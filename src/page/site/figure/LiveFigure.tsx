import { useMemo, useRef, useSyncExternalStore, type ReactNode } from 'react';
import { showsDiagram, showsMesh, takesKey } from '../../../content/guide/figureSteps.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import { SessionContext } from '../../store/session/context.ts';
import { isMotionReduced } from '../../store/settings.ts';
import { KeySlotFrame } from '../../views/picture/bar/KeySlotFrame.tsx';
import { ownerOfSlot } from '../../views/picture/bar/ownerOfSlot.ts';
import { CardsSampler } from '../../views/picture/cards/CardsSampler.ts';
import { useRoom } from '../../views/picture/cards/useRoom.ts';
import { Caption } from './Caption.tsx';
import { FigureControls, type FigurePlace } from './FigureControls.tsx';
import { FigurePicture, type FigureRooms } from './FigurePicture.tsx';
import type { FigureRun } from './FigureRun.ts';
import { captionOf } from './figureText.ts';
import { LiveDiagram } from './LiveDiagram.tsx';
import { LiveMesh } from './LiveMesh.tsx';

/** Below the first width, the picture has the layout for a phone, up to the second. Both match figure.css, with the frame's margin. */
const WIDE_PX = 576;
const NARROW_MAX_PX = 420;

interface LiveFigureProps {
  readonly run: FigureRun;
  readonly place: FigurePlace;
  readonly rooms: FigureRooms;
  /** The longest caption, whose room every caption takes. */
  readonly reserve: string;
  /** Takes the place of the picture. */
  readonly drawing?: ReactNode;
  readonly describe?: typeof captionOf;
}

/** A running figure, without its title. */
export function LiveFigure(props: LiveFigureProps): ReactNode {
  const { run, place, rooms, reserve, drawing = null, describe = captionOf } = props;
  const { figure } = run;
  const state = useSyncExternalStore(run.subscribe, () => run.state);
  const { session } = state;
  const sampler = useMemo(() => new CardsSampler(session), [session]);
  const model = useSyncExternalStore(sampler.subscribe, sampler.model);
  const frame = useRef<HTMLDivElement>(null);
  const framePx = useRoom(frame)?.widthPx ?? 0;
  const size = framePx < WIDE_PX ? 'narrow' : 'wide';
  const widthPx = size === 'wide' ? framePx : Math.min(framePx, NARROW_MAX_PX);
  const { lesson = figure.lessons[0], at = figure.firstStep } = state.lesson ?? {};
  const isMesh = showsMesh(lesson, at);
  const isDiagram = showsDiagram(lesson, at);
  const hasPicture = framePx > 0 && drawing === null;
  return (
    <SessionContext value={session}>
      <Caption
        text={state.lesson ? describe(state.lesson, place.language) : ''}
        reserve={reserve}
      />
      <KeySlotFrame
        isShown={takesKey(lesson)}
        ownerOf={(slot) => model && ownerOfSlot(model, slot)}
      >
        <div ref={frame} className="frame">
          {drawing}
          {isMesh && hasPicture && <LiveMesh {...{ rooms, size }} />}
          {isDiagram && hasPicture && (
            <LiveDiagram {...{ run, rooms, size }} shown={shownAt(lesson, at)} />
          )}
          {!isMesh && !isDiagram && model && hasPicture && (
            <FigurePicture {...{ model, rooms, size, widthPx }} />
          )}
        </div>
      </KeySlotFrame>
      <FigureControls {...{ figure, state, place, run }} isStepwise={isMotionReduced()} />
    </SessionContext>
  );
}
