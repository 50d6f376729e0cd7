import type { MouseEvent, ReactNode } from 'react';
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { settingOf, type FigureSetting } from '../../../content/guide/figureSteps.ts';
import { WORDS, type SiteLanguage } from '../words.ts';
import type { FigureRun, FigureState } from './FigureRun.ts';
import { playgroundUrl } from './figureText.ts';

/** A setting with more values than this is a slider. */
const RADIOS_MAX = 3;

interface ControlsProps {
  readonly figure: Lesson;
  readonly state: FigureState;
  readonly language: SiteLanguage;
  /** The address of the playground. */
  readonly root: string;
  /** Null until the simulation has loaded. */
  readonly run: FigureRun | null;
}

export function FigureControls({ figure, state, language, root, run }: ControlsProps): ReactNode {
  const { status, value, lesson, link } = state;
  const setting = settingOf(figure);
  const action = figure.steps.findLast(({ actions }, at) => actions && at <= (lesson?.at ?? 0))
    ?.actions?.[0];
  const label =
    status === 'playing' ? WORDS.pause : status === 'paused' ? WORDS.resume : action?.text;
  const urlOf = (payload: string): string =>
    playgroundUrl(root, payload, language, { title: figure.title[language] });
  const openNow = (event: MouseEvent): void => {
    const isMoving = status === 'playing' || status === 'paused';
    if (!run || !isMoving || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    void run.ask('run.link', null).then((payload) => location.assign(urlOf(payload)));
  };
  return (
    <div className="controls">
      {setting && (
        <SettingControl
          {...{ setting, value, language }}
          name={figure.name}
          choose={run && ((to) => void run.start(to))}
        />
      )}
      <button
        type="button"
        className="action"
        disabled={!run}
        aria-disabled={status === 'over' || undefined}
        onClick={() => run?.press()}
      >
        {label?.[language]}
      </button>
      <p className="leave">
        <button type="button" disabled={!run} onClick={() => void run?.start()}>
          {WORDS.restart[language]}
        </button>
        <a href={urlOf(link)} onClick={openNow}>
          {WORDS.open[language]}
        </a>
      </p>
    </div>
  );
}

interface SettingProps {
  readonly name: string;
  readonly setting: FigureSetting;
  readonly value: number;
  readonly language: SiteLanguage;
  readonly choose: ((value: number) => void) | null;
}

function SettingControl({ name, setting, value, language, choose }: SettingProps): ReactNode {
  const label = setting.label[language];
  const values = setting.values.map((one) => one[language]);
  if (values.length > RADIOS_MAX)
    return (
      <label className="setting">
        <span>
          {label} <b aria-hidden>{values[value]}</b>
        </span>
        <input
          type="range"
          max={values.length - 1}
          value={value}
          aria-valuetext={values[value]}
          disabled={!choose}
          onChange={({ target }) => choose?.(target.valueAsNumber)}
        />
      </label>
    );
  return (
    <fieldset className="setting" disabled={!choose}>
      <legend>{label}</legend>
      {values.map((text, at) => (
        <label key={text}>
          <input type="radio" name={name} checked={at === value} onChange={() => choose?.(at)} />
          {text}
        </label>
      ))}
    </fieldset>
  );
}
