import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { useT } from '../../../i18n/useT.ts';
import { APPLICATION_EXAMPLES } from '../../../scenarios/applications/examples.ts';
import { useRun } from '../../../store/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem, DropMenu, DropRule } from '../../../ui/DropMenu.tsx';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { Choices } from '../../sidePanel/traffic/controls.tsx';
import {
  chooseDraft,
  draftStore,
  editDraft,
  findVersion,
  isEdited,
  isOpened,
  OWN,
  type Draft,
} from './drafts.ts';
import styles from './Program.module.css';
import { deploymentFor } from './runDraft.ts';

/** The menu of programs, and an example's versions. A caveat applies only to the unedited text. */
export function ProgramChoice({ draft }: { readonly draft: Draft }) {
  const t = useT();
  const localize = useLocalized();
  const { example, version } = findVersion(draft.id) ?? {};
  const deployment = useRun(({ setup }) => deploymentFor(draft.id, setup));
  const labels = new Map(example?.versions.map(({ id, label }) => [id, localize(label)]));
  return (
    <>
      <div className={styles.row}>
        <ProgramMenu chosen={draft.id} />
        {example && (
          <Choices
            label={t('program.version')}
            hidesLabel
            values={[...labels.keys()]}
            chosen={draft.id}
            nameOf={(id) => labels.get(id) ?? id}
            apply={chooseDraft}
          />
        )}
      </div>
      <div className={styles.caveat} data-edited={isEdited(draft) || undefined}>
        <p className={styles.note}>{version ? localize(version.caveat) : t('program.hint')}</p>
        <RestoreButton key={draft.id} draft={draft} />
      </div>
      {deployment !== '' && (
        <p className={styles.note}>
          {t('program.deployment')} <code>{deployment}</code>
        </p>
      )}
    </>
  );
}

function ProgramMenu({ chosen }: { readonly chosen: string }) {
  const t = useT();
  const localize = useLocalized();
  const stored = useStore(draftStore, (state) => state.stored);
  const edited = new Set(stored.filter(isEdited).map(({ id }) => id));
  const examples = APPLICATION_EXAMPLES.map(({ title, versions }) => ({
    name: localize(title),
    ids: versions.map(({ id }) => id),
  }));
  const others = [
    { name: t('program.own'), ids: [OWN] },
    ...stored
      .filter(isOpened)
      .map(({ id }) => ({ name: t('program.opened', { number: id }), ids: [id] })),
  ];
  const shown = [...examples, ...others].find(({ ids }) => ids.includes(chosen))?.name;
  const toItem = ({ name, ids }: (typeof examples)[number]) => (
    <DropItem
      key={name}
      isChosen={name === shown}
      {...(ids.some((id) => edited.has(id)) && { note: t('program.edited') })}
      onSelect={() => chooseDraft(ids.find((id) => edited.has(id)) ?? ids[0] ?? OWN)}
    >
      {name}
    </DropItem>
  );
  return (
    <DropMenu
      look="plain"
      align="start"
      label={t('program.menu', { name: shown })}
      trigger={
        <>
          {shown}
          <ChevronDown size={14} aria-hidden />
        </>
      }
    >
      {examples.map(toItem)}
      <DropRule />
      {others.map(toItem)}
    </DropMenu>
  );
}

function RestoreButton({ draft }: { readonly draft: Draft }) {
  const t = useT();
  const [discarded, setDiscarded] = useState<string | null>(null);
  const next = isEdited(draft) ? draft.original : discarded;
  if (next === null) return null;
  const swap = (): void => {
    setDiscarded(isEdited(draft) ? draft.source : null);
    editDraft(next);
  };
  return (
    <Button onClick={swap}>{t(isEdited(draft) ? 'program.restore' : 'program.undoRestore')}</Button>
  );
}
