import type { CardsLayout, PlacedBand } from '../../../charts/cards/CardsLayout.ts';
import { formatList } from '../../../../text/i18n/translate.ts';
import { offers, useAllows } from '../../../store/challenge/rules.ts';
import { SiteMenu } from '../faults/SiteMenu.tsx';
import type { Band } from './CardsModel.ts';
import { fitHeading, VOTER_WIDTH } from './fitHeading.ts';
import { longestOf } from './Phrase.ts';
import styles from './Picture.module.css';
import { styleOf } from './styleOf.ts';
import { useFit } from './useFit.ts';

/** More voters than this are only counted. */
const VOTERS_MAX = 9;

interface BandsProps {
  readonly layout: CardsLayout;
  readonly bands: readonly Band[];
  /** The sides of the partition, each of which may consist of several sites. */
  readonly sides: readonly Band[];
  readonly names: readonly string[];
  /** Whether a site's name opens its menu. */
  readonly hasMenus: boolean;
}

/** The picture's columns with their headings: the sites, the machines or the sides of a partition. */
export function Bands({ layout, bands, sides, names, hasMenus }: BandsProps) {
  const { t } = useFit();
  return layout.bands.map((place, at) => {
    const band = bands[place.band];
    if (band === undefined) return null;
    const continues = (other: PlacedBand | undefined, step: number): true | undefined =>
      other?.band === place.band + step || undefined;
    const isFirstOfSide = layout.bands[at - 1]?.side !== place.side || place.band === 0;
    const voters = isFirstOfSide ? sides[place.side]?.voters : undefined;
    return (
      <div key={at} data-testid="band" data-site={band.site}>
        <div
          className={styles.band}
          style={styleOf(place)}
          data-after={continues(layout.bands[at - 1], -1)}
          data-before={continues(layout.bands[at + 1], 1)}
        />
        <Heading
          {...{ band, place, hasMenus }}
          voters={voters && voters.all <= VOTERS_MAX ? voters : undefined}
        />
        <span className="visually-hidden">
          :{' '}
          {formatList(
            t,
            band.nodes.map((node) => names[node] ?? ''),
          )}
        </span>
      </div>
    );
  });
}

interface HeadingProps extends Pick<BandsProps, 'hasMenus'> {
  readonly band: Band;
  readonly place: PlacedBand;
  readonly voters: Band['voters'] | undefined;
}

/** The column's name, which opens a site's menu, and the state of its side of a partition. */
function Heading({ band: { heading, view, site }, place, voters, hasMenus }: HeadingProps) {
  const fit = useFit();
  const isButton = offers(useAllows(), 'link.cut') && hasMenus && site !== undefined;
  const lines = fitHeading(heading, place, fit, isButton, (voters?.all ?? 0) * VOTER_WIDTH);
  return lines.map(({ box, parts, hasVoters }, line) => (
    <p
      key={line}
      className={styles.heading}
      style={styleOf(box)}
      title={view ? longestOf(fit.t, view) : undefined}
      data-site-heading={site !== undefined || undefined}
    >
      {parts.map((part, at) => (
        <span key={at} data-tone={part.tone}>
          {at > 0 && <span data-tone="quiet"> · </span>}
          {line === 0 && at === 0 && isButton ? (
            <SiteMenu site={site}>{part.text}</SiteMenu>
          ) : (
            part.text
          )}
        </span>
      ))}{' '}
      {hasVoters &&
        voters &&
        Array.from({ length: voters.all }, (_, at) => (
          <i key={at} className={styles.voter} data-reached={at < voters.have || undefined} />
        ))}
    </p>
  ));
}
