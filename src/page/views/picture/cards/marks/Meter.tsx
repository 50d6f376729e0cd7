import { longestOf, say } from '../Phrase.ts';
import { useFit } from '../useFit.ts';
import type { MeterModel } from './MarkModels.ts';
import styles from './Marks.module.css';

/** These lengths are in em, and match Marks.module.css. */
const GAP = 0.5;
const PADDING = 1;
/** More voters than this have no names, and then no boxes. */
const NAMED_MAX = 7;
const BOXES_MAX = 15;
const BOX = { widthMax: 1.65, padding: 0.9, shareMax: { onCard: 0.55, apart: 0.36 } };

interface MeterProps {
  readonly meter: MeterModel;
  readonly width: number;
  /** Away from its card, the meter names the node whose count it shows. */
  readonly isOnCard: boolean;
}

/** A row of boxes, with a line at the number that is needed. */
export function Meter({ meter, width: outerWidth, isOnCard }: MeterProps) {
  const width = outerWidth - PADDING;
  const { t, all, measure } = useFit();
  const { kind, titled, says, countdown } = meter;
  const hasBoxes = countdown !== undefined || meter.boxes.length <= BOXES_MAX;
  const boxes = hasBoxes ? meter.boxes.slice(0, BOXES_MAX) : [];
  const tone = 'strong';
  const title = say(`cards.${isOnCard ? 'meterTitle' : 'meterOf'}_${titled}`, tone, says.params);
  const evenWidth = Math.min(
    boxes.length * BOX.widthMax,
    width * BOX.shareMax[isOnCard ? 'onCard' : 'apart'],
  );
  const needs = boxes.map((one) => measure(one, true) + BOX.padding);
  // One long name, such as that of a promoted replica, gets a wider box instead of hiding all names.
  // On a narrow card, the names take the room of the title.
  const isUneven =
    Math.max(...needs) > evenWidth / boxes.length &&
    sumOf(needs) <= width &&
    boxes.length <= NAMED_MAX;
  const boxesWidth = isUneven ? sumOf(needs) : evenWidth;
  const tally = say('cards.meterCount', 'plain', says.params);
  const room = width - boxesWidth - GAP;
  const [name = ''] = all([title], room);
  const [count] = all(meter.countdown ? [] : [tally], room - measure(name, true) - GAP);
  const wholeWidth = Math.max(boxesWidth, Math.min(width, boxes.length * BOX.widthMax));
  const drawnWidth = name || count ? boxesWidth : wholeWidth;
  const hasNames = isUneven || Math.max(...needs) <= drawnWidth / boxes.length;
  return (
    <p
      className={styles.meter}
      data-testid="meter"
      data-kind={kind}
      title={longestOf(t, says)}
      data-part
    >
      <span className="visually-hidden">{longestOf(t, says)} </span>
      {name && (
        <span data-tone={tone} aria-hidden>
          {name}{' '}
        </span>
      )}
      {hasBoxes && (
        <MeterBoxes
          {...meter}
          boxes={hasNames ? boxes : boxes.map(() => '')}
          width={drawnWidth}
          shares={isUneven ? needs : undefined}
        />
      )}
      {count && <span aria-hidden> {count}</span>}
    </p>
  );
}

interface MeterBoxesProps extends Pick<
  MeterModel,
  'kind' | 'boxes' | 'count' | 'needed' | 'countdown'
> {
  readonly width: number;
  /** The relative width of each box. By default they are equal. */
  readonly shares?: readonly number[] | undefined;
}

export function MeterBoxes({
  kind,
  boxes,
  count,
  needed,
  countdown,
  width,
  shares,
}: MeterBoxesProps) {
  if (countdown !== undefined)
    return (
      <span
        className={styles.countdown}
        style={{ width: `${width}em` }}
        data-countdown={countdown.leads ? 'leads' : 'follows'}
        aria-hidden
      >
        <i style={{ scale: `${countdown.filled} 1` }} />
        <span>{countdown.time}</span>
      </span>
    );
  const lineAt = shares ? sumOf(shares.slice(0, needed)) / sumOf(shares) : needed / boxes.length;
  return (
    <span className={styles.boxes} style={{ width: `${width}em` }} data-meter={kind} aria-hidden>
      {boxes.map((name, at) => (
        <b
          key={at}
          style={shares && { flexGrow: shares[at] }}
          data-counted={at < count || undefined}
        >
          {name}
        </b>
      ))}
      <i style={{ left: `${100 * lineAt}%` }} />
    </span>
  );
}

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, one) => sum + one, 0);
}
