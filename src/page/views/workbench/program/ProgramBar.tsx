import { useState } from 'react';
import { useStore } from 'zustand';
import { useT } from '../../shared/language/useT.ts';
import { APPLICATION_EXAMPLES } from '../../../../model/formats/applications/examples.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { isEdited, type Draft } from '../../../store/work/Draft.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropHead, DropItem, DropRule } from '../../../ui/DropMenu.tsx';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { ChoiceMenu } from './ChoiceMenu.tsx';
import {
  chooseDraft,
  chosenDraft,
  draftStore,
  editDraft,
  findVersion,
  isOpened,
  OWN,
  showSource,
} from './drafts.ts';
import styles from './Program.module.css';
import { programViewStore } from './programView.ts';
import {
  useRun,
  useScopedStore,
  useSession,
  useWorkspace,
} from '../../../store/session/context.ts';

const COVERS = ['latest', 'reference'] as const;

/** The application's part of the workbench's bar. */
export function ProgramBar() {
  const workspace = useWorkspace();
  const t = useT();
  const { cover } = useScopedStore(programViewStore);
  return (
    <div className={styles.bar} data-own-row>
      <ProgramMenu draft={chosenDraft(useStore(draftStore))} />
      {COVERS.map((one) => (
        <Button
          key={one}
          look="quiet"
          aria-pressed={one === cover}
          onClick={() => programViewStore.set(workspace, { cover: one === cover ? null : one })}
        >
          {t(`program.${one}`)}
        </Button>
      ))}
    </div>
  );
}

/** Lists the chosen example's versions, and then all programs. */
function ProgramMenu({ draft }: { readonly draft: Draft }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const localize = useLocalized();
  const stored = useStore(draftStore, (state) => state.stored);
  const running = useRun(() => presentWorkload(session)?.application?.source);
  const [discarded, setDiscarded] = useState<Draft | null>(null);
  const edited = new Set(stored.filter(isEdited).map(({ id }) => id));
  const examples = APPLICATION_EXAMPLES.map(({ title, versions }) => ({
    name: localize(title),
    ids: versions.map(({ id }) => id),
  }));
  const others = [
    { name: t('program.own'), ids: [OWN] },
    ...stored.filter(isOpened).map(({ id, isOtherVersion }) => ({
      name: t(isOtherVersion ? 'program.otherVersion' : 'program.opened', { number: id }),
      ids: [id],
    })),
  ];
  const shown = [...examples, ...others].find(({ ids }) => ids.includes(draft.id))?.name;
  const toItem = ({ name, ids }: (typeof examples)[number]) => (
    <DropItem
      key={name}
      isChosen={ids.includes(draft.id)}
      {...(ids.some((id) => edited.has(id)) && { note: t('program.edited') })}
      onSelect={() => chooseDraft(ids.find((id) => edited.has(id)) ?? ids[0] ?? OWN)}
    >
      {name}
    </DropItem>
  );
  const { example, version } = findVersion(draft.id) ?? {};
  const fullName = version
    ? t('program.withVersion', { name: shown, version: localize(version.label) })
    : shown;
  const restore = (): void => {
    setDiscarded(draft);
    editDraft(draft.original);
  };
  return (
    <ChoiceMenu
      label={t('program.menu', { name: fullName })}
      trigger={fullName}
      onOpenChange={() => programViewStore.set(workspace, { cover: null })}
    >
      {example && <DropHead>{t('program.version')}</DropHead>}
      {example?.versions.map(({ id, label }) => toItem({ name: localize(label), ids: [id] }))}
      {example && <DropRule />}
      {examples.map(toItem)}
      <DropRule />
      {others.map(toItem)}
      {isEdited(draft) && <DropItem onSelect={restore}>{t('program.restore')}</DropItem>}
      {!isEdited(draft) && discarded?.id === draft.id && (
        <DropItem onSelect={() => editDraft(discarded.source)}>{t('program.undoRestore')}</DropItem>
      )}
      {running !== undefined && running !== draft.source && (
        <DropItem onSelect={() => showSource(running)}>{t('program.showRunning')}</DropItem>
      )}
    </ChoiceMenu>
  );
}
