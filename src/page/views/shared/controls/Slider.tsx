import { useEffect, useEffectEvent, useId, useRef, useState, type ReactNode } from 'react';
import { nextSummary } from '../../../store/nextSummary.ts';
import { useSession } from '../../../store/session/context.ts';

interface SliderProps {
  readonly className: string | undefined;
  readonly name: string;
  readonly help: string;
  /** The values that the slider can be set to, in ascending order. */
  readonly stops: readonly number[];
  /** The simulation's present value, which may lie between two stops. */
  readonly value: number;
  readonly format: (value: number) => string;
  /** @returns false if the simulation rejected the value, and nothing if only the page keeps it */
  readonly apply: (value: number) => Promise<boolean> | void;
  /** A control that follows the track. */
  readonly children?: ReactNode;
}

/** A slider that applies its value when it is released, so that one drag is one input. */
export function Slider(props: SliderProps) {
  const session = useSession();
  const { className, name, help, stops, value, format, apply, children } = props;
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  // The user's choice is shown until the simulation has reported the new value.
  const [draft, setDraft] = useState<{ readonly place: number } | null>(null);
  const latest = useRef(draft);
  const onRelease = useEffectEvent(async (): Promise<void> => {
    const released = latest.current;
    const chosen = stops[released?.place ?? -1];
    if (chosen !== undefined && (await apply(chosen)) === true) await nextSummary(session);
    setDraft((present) => (present === released ? null : present));
  });
  useEffect(() => {
    // React's onChange fires at every step of a drag. The native event fires only at its end.
    const element = input.current;
    const listener = (): void => void onRelease();
    element?.addEventListener('change', listener);
    return () => element?.removeEventListener('change', listener);
  }, []);
  const place = nearestPlace(stops, value);
  const text = format(stops[draft?.place ?? -1] ?? value);
  return (
    <div className={className}>
      <span>
        <label htmlFor={id}>{name}</label> <b aria-hidden>{text}</b>
      </span>
      <input
        ref={input}
        id={id}
        type="range"
        max={stops.length - 1}
        value={draft?.place ?? place}
        aria-valuetext={text}
        title={help}
        onChange={({ target }) => setDraft((latest.current = { place: target.valueAsNumber }))}
        // A drag that ends where it began fires no change event.
        onPointerUp={() => draft?.place === place && setDraft(null)}
      />
      {children}
    </div>
  );
}

function nearestPlace(stops: readonly number[], value: number): number {
  const distances = stops.map((stop) => Math.abs(stop - value));
  return distances.indexOf(Math.min(...distances));
}
