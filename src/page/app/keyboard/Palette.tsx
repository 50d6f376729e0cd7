import { useEffect, useMemo, useState } from 'react';
import { useT, type T } from '../../views/shared/language/useT.ts';
import { canOpenStart, openDialog, useLayout } from '../../store/layout.ts';
import { changeSavedRuns, useKept } from '../../store/saved/savedRuns.ts';
import { CommandBox, type CommandRow } from '../../ui/CommandBox.tsx';
import { saveChartAs } from '../../views/shared/chart/saveChartAs.ts';
import { useDocuments } from '../../views/shared/labels/useDocuments.ts';
import { useLanguage } from '../../views/shared/labels/useLocalized.ts';
import { useAnswers } from '../../views/shared/search/useAnswers.ts';
import { commands } from './commands.ts';
import { importPasted } from './importPasted.ts';
import { listLibrary } from './listLibrary.ts';
import type { RunSession, Workspace } from '../../store/session/session.ts';
import { useSession, useWorkspace } from '../../store/session/context.ts';

/** More matches would push the answers out of view, and more answers the exercises. */
const MATCHES_BEFORE_ANSWERS = 4;
const ANSWERS_MAX = 3;

/** The page's one search. It finds commands, nodes, answers, exercises, scenarios and saved runs. */
export function Palette() {
  return useLayout((layout) => layout.dialog === 'palette') && <OpenPalette />;
}

function OpenPalette() {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const language = useLanguage();
  const saved = useKept((kept) => kept.runs);
  const [opener] = useState(document.activeElement);
  const [query, setQuery] = useState('');
  const answers = useAnswers(query);
  const own = useMemo(() => allCommands(workspace, t), [workspace, t]);
  const library = useMemo(
    () => listLibrary(workspace, t, language, saved),
    [workspace, t, language, saved],
  );
  const documents = useDocuments().map(({ name, href }) => ({ name, run: () => openTab(href) }));
  useEffect(() => void (canOpenStart(session) && changeSavedRuns()), [session]);
  const addResults = (matches: readonly CommandRow[]): readonly CommandRow[] => {
    // Related rows wait for the answers, which would otherwise arrive above the selected row.
    if (answers === undefined || answers === 'loading') return matches;
    const passages = (answers === 'failed' ? [] : answers.find(query, language))
      .filter(({ kind }) => kind !== 'run')
      .slice(0, ANSWERS_MAX)
      .map(({ title, text, url }) => ({ name: title, text, run: () => openTab(url) }));
    const first = matches.slice(0, MATCHES_BEFORE_ANSWERS);
    return [...new Set([...first, ...passages, ...matches, ...library.findRelated(query)])];
  };
  const close = (isChosen: boolean): void => {
    openDialog(null);
    // Restore the focus later, because the dialog traps it until the dialog is removed.
    if (!isChosen && opener instanceof HTMLElement) setTimeout(() => opener.focus());
  };
  return (
    <CommandBox
      open
      onClose={close}
      label={t('topbar.search')}
      placeholder={t('help.paletteInput')}
      emptyText={answers === 'loading' ? '' : t('help.paletteEmpty')}
      moreText={(count) => t('many.typeOn', { count })}
      rows={[...own, ...documents, ...library.rows]}
      addResults={addResults}
      status={typeof answers === 'string' ? t(`help.palette_${answers}`) : undefined}
      onType={setQuery}
      onPaste={canOpenStart(session) ? (event) => importPasted(workspace, event) : undefined}
    />
  );
}

function openTab(href: string): void {
  window.open(href, '_blank', 'noopener');
}

function allCommands(workspace: Workspace, t: T): readonly CommandRow[] {
  const accuracy = { name: t('accuracy.title'), run: () => openDialog('accuracy') };
  return [...commands(workspace, t), ...savePictureCommands(workspace.session, t), accuracy];
}

/**
 * Command palette entries that export the picture of the nodes as an image. The picture has no
 * toolbar that could hold an export button.
 */
function savePictureCommands(session: RunSession, t: T): CommandRow[] {
  const canvas = document.getElementById('stage');
  const chart = { current: canvas?.closest<HTMLElement>('[data-form]') ?? canvas };
  return (['svg', 'png'] as const).map((form) => ({
    name: t('picture.saveStage', { form: form.toUpperCase() }),
    whyNot: (chart.current?.clientWidth ?? 0) === 0 ? t('picture.noStage') : null,
    run: () =>
      void saveChartAs(session, { name: 'stage', title: t('stage.title'), chart }, form, t),
  }));
}
