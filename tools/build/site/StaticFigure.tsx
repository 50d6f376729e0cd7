import type { ReactNode } from 'react';
import { takesKey } from '../../../src/content/guide/figureSteps.ts';
import { Caption } from '../../../src/page/site/figure/Caption.tsx';
import type { FigureModel } from '../../../src/page/site/figure/startFigure.tsx';
import { FigureControls, type FigurePlace } from '../../../src/page/site/figure/FigureControls.tsx';
import { FigureDiagram } from '../../../src/page/site/figure/FigureDiagram.tsx';
import { FigureMesh } from '../../../src/page/site/figure/FigureMesh.tsx';
import { FigurePicture } from '../../../src/page/site/figure/FigurePicture.tsx';
import { captionOf } from '../../../src/page/site/figure/figureText.ts';
import { WORDS } from '../../../src/page/site/words.ts';
import { KeySlotFrame } from '../../../src/page/views/picture/bar/KeySlotFrame.tsx';
import { ownerOfSlot } from '../../../src/page/views/picture/bar/ownerOfSlot.ts';
import { chooseRooms } from '../../../src/page/site/figure/chooseRooms.ts';
import type { PlayedStep } from '../../../src/page/site/figure/playSteps.ts';
import type { PlayedFigure } from './playFigure.ts';
import { SessionContext } from '../../../src/page/store/session/context.ts';

const SIZES = ['wide', 'narrow'] as const;

interface StaticFigureProps extends PlayedFigure {
  readonly place: FigurePlace;
  /** Set if the figure's title is that of its page. */
  readonly isMain: boolean;
}

/**
 * A figure as the build writes it. The first part is its first step, which the running figure replaces.
 * The second is its last step with all captions, for print and for a browser without JavaScript.
 */
export function StaticFigure({ run, steps, place, isMain }: StaticFigureProps): ReactNode {
  const { figure } = run;
  const { title, language } = place;
  const [lesson] = figure.lessons;
  const [first, last] = [steps[0], steps.at(-1)] as [PlayedStep, PlayedStep];
  const rooms = chooseRooms(steps, language);
  const frameOf = ({ model, mesh, diagram }: PlayedStep): ReactNode => (
    <SessionContext value={run.state.session}>
      <KeySlotFrame
        isShown={takesKey(lesson)}
        isDisabled
        ownerOf={(slot) => ownerOfSlot(model, slot)}
      >
        <div className="frame">
          {SIZES.map((size) =>
            mesh ? (
              <FigureMesh key={size} {...{ ...mesh, rooms, size }} />
            ) : diagram ? (
              <FigureDiagram key={size} {...{ ...diagram, rooms, size }} />
            ) : (
              <FigurePicture key={size} {...{ model, rooms, size }} />
            ),
          )}
        </div>
      </KeySlotFrame>
    </SessionContext>
  );
  const captions = steps.map(({ state }) => captionOf(state.lesson, language));
  const others = figure.lessons
    .flatMap((one) => one.steps.slice(figure.firstStep))
    .flatMap(({ text, orElse }) => (orElse ? [text, orElse] : text))
    .map((one) => one[language].replaceAll(/\{\w+\}/g, '0.00 s'));
  const [reserve = ''] = [...captions, ...others].toSorted((a, b) => b.length - a.length);
  const { setting } = figure;
  const model: FigureModel = { figure, rooms };
  const Title = isMain ? 'h1' : 'p';
  return (
    <figure id={figure.name} aria-label={title} data-model={JSON.stringify(model)}>
      <Title className="title">{title}</Title>
      <div className="live">
        <Caption text={captions[0] ?? ''} reserve={reserve} />
        {frameOf(first)}
        <FigureControls {...{ figure, place }} state={first.state} run={null} />
      </div>
      <div className="still">{frameOf(last)}</div>
      <figcaption className="still">
        {setting && (
          <b>{`${setting.label[language]}: ${setting.values[setting.initial]?.[language]}`}</b>
        )}
        <ol>
          {captions.map((caption) => (
            <li key={caption}>{caption}</li>
          ))}
        </ol>
        <p className="failure">{WORDS.figureFailed[language]}</p>
      </figcaption>
    </figure>
  );
}
