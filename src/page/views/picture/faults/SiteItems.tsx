import { Fragment } from 'react';
import { shorten } from '../../../../model/base/shorten.ts';
import { formatList } from '../../../../text/i18n/translate.ts';
import { useT } from '../../shared/language/useT.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import { useNodeFacts } from '../../../store/nodeFacts.ts';
import { planFault, runFault } from '../../../store/runFault.ts';
import { SITE_ACTIONS, sitesOfRun, type Site } from '../../../store/sites.ts';
import { DropItem, DropRule } from '../../../ui/DropMenu.tsx';
import { IsolateItem } from './IsolateItem.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';

const NOTE_CHARS = 24;

type SiteAction = (typeof SITE_ACTIONS)[number];

interface SiteItemsProps {
  /** The Partition menu isolates sites, More faults switches their power, and a site's own menu does both. */
  readonly menu: 'partition' | 'more' | { readonly site: number };
}

/** Menu items to power off, power on or isolate a whole site in one action. */
export function SiteItems({ menu }: SiteItemsProps) {
  const session = useSession();
  useRun((run) => run.summary?.faults);
  useNodeFacts();
  const sites = sitesOfRun(session);
  if (typeof menu !== 'string') {
    const site = sites.find(({ number }) => number === menu.site);
    const power = site && planFault(session, 'powerOn', site.nodes).canAct ? 'powerOn' : 'powerCut';
    const canCutToo =
      site && power === 'powerOn' && planFault(session, 'powerCut', site.nodes).canAct;
    return (
      site && (
        <>
          <SiteItem site={site} action="isolate" />
          {canCutToo && <SiteItem site={site} action="powerCut" />}
          <SiteItem site={site} action={power} />
        </>
      )
    );
  }
  const actions = SITE_ACTIONS.filter((one) => (one === 'isolate') === (menu === 'partition'));
  return (
    <>
      {sites.map((site) => (
        <Fragment key={site.number}>
          {actions
            .filter((action) => planFault(session, action, site.nodes).canAct)
            .map((action) => (
              <SiteItem key={action} site={site} action={action} isAtOnce={menu === 'partition'} />
            ))}
        </Fragment>
      ))}
      <DropRule />
    </>
  );
}

interface SiteItemProps {
  readonly site: Site;
  readonly action: SiteAction;
  /** Whether the item isolates the site without a proposal, in which the clients could be moved. */
  readonly isAtOnce?: boolean;
}

function SiteItem({ site, action, isAtOnce = false }: SiteItemProps) {
  const session = useSession();
  const t = useT();
  const cards = useRun((run) => run.summary?.nodes);
  const plan = planFault(session, action, site.nodes);
  const names = site.nodes.map((node) => nameAt(cards, node));
  const note = shorten(formatList(t, names), NOTE_CHARS);
  const label = t(`runs.siteAction_${action}`, { site: site.number });
  return isAtOnce ? (
    <IsolateItem nodes={site.nodes} note={note}>
      {label}
    </IsolateItem>
  ) : (
    <DropItem
      leadsTo="main"
      note={note}
      whyNot={plan.canAct ? null : t(`notices.whyNot_${plan.whyNot}`)}
      onSelect={() => void runFault(session, action, site.nodes)}
    >
      {label}
    </DropItem>
  );
}
