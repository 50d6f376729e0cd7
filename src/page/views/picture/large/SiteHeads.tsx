import { useRef } from 'react';
import type { LargeView } from '../../../charts/large/camera.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { textEm } from '../../../../model/base/textEm.ts';
import { useT } from '../../shared/language/useT.ts';
import { selectGroup, useSelection } from '../../../store/selection.ts';
import { SMALL_TEXT_PX, useTextScale } from '../../../ui/textScale.ts';
import { useClusterStatus } from '../../shared/largeCluster/largeClusterNow.ts';
import { describeSite, siteOfGroup } from '../../shared/largeCluster/describeSite.ts';
import { siteName } from '../../shared/largeCluster/siteName.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './LargePicture.module.css';

/** Minimum visible width of a site, in px, for its name to be shown. */
const WIDTH_MIN_PX = 24;
/** The padding of a heading and the gap after it, at the normal text size. */
const PADDING_PX = 13;

/** Returns the width of a heading's text at the normal text size, at most. */
function widthOf(text: string): number {
  return textEm(text, true) * SMALL_TEXT_PX + PADDING_PX;
}

/**
 * Shows each site's name and status above it, as far as they fit. A click selects all of its nodes.
 */
export function SiteHeads({
  cluster,
  view,
}: {
  readonly cluster: LargeCluster;
  readonly view: LargeView;
}) {
  const session = useSession();
  const t = useT();
  const frame = useRef<HTMLDivElement>(null);
  const scale = useTextScale(frame);
  const status = useClusterStatus();
  const chosen = useSelection(({ group }) => siteOfGroup(cluster, group));
  const isActualState = useSelection(({ seenBy }) => seenBy < 0);
  const faults = useRun(({ summary }) => summary?.faults) ?? [];
  const second = useRun(({ summary }) =>
    summary?.faults.length ? Math.floor(summary.nowUs / 1_000_000) : 0,
  );
  return (
    <div ref={frame} className={styles.heads}>
      {cluster.sites.map((site) => {
        const left = Math.max(0, view.columns[site.index]?.left ?? 0);
        const width = Math.min(view.width, view.columns[site.index]?.right ?? 0) - left;
        if (width < WIDTH_MIN_PX) return null;
        const note =
          status && isActualState ? describeSite(t, site, status, { faults, second }) : null;
        const name = siteName(t, cluster, site);
        const fits = (text: string): boolean => widthOf(text) * scale <= width;
        return (
          <button
            key={site.index}
            type="button"
            className={styles.head}
            style={{ left, width }}
            title={t('large.selectSite')}
            aria-label={note ? `${name} ${note.text}` : name}
            aria-pressed={chosen === site}
            onClick={() => selectGroup(session, site.nodes)}
          >
            <b>{fits(name) && name}</b>{' '}
            <span data-tone={note?.tone}>{note && [note.text, note.short].find(fits)}</span>
          </button>
        );
      })}
    </div>
  );
}
