import { useLayoutEffect, useMemo, useRef, type MouseEvent, type ReactNode } from 'react';
import { GUIDE_LINKS } from 'virtual:guide-links';
import { GUIDE_FOLDERS } from '../../../../model/protocol/guideFolders.ts';
import { openLearn } from '../../../store/learn.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { Phrases } from '../../../ui/Phrases.tsx';
import { useLanguage } from '../../shared/labels/useLocalized.ts';
import { useT } from '../../shared/language/useT.ts';
import { useAnswers } from '../../shared/search/useAnswers.ts';
import { forgetReturnPoint, leaveForAnswer, readReturnPoint } from './leaveForAnswer.ts';
import { addressOfAnswer, findQuestions, indexQuestions, listQuestions } from './listQuestions.ts';
import { pageOfFilter, QUESTION_FILTERS, type QuestionFilter } from './listQuestions.ts';
import styles from './Questions.module.css';
import { Thumbnail } from './Thumbnail.tsx';
import { THUMBNAILS } from './thumbnails.table.ts';

type OnOpen = (event: MouseEvent<HTMLAnchorElement>) => void;

interface QuestionsProps {
  readonly filter: QuestionFilter;
  /** A query searches all questions, whatever the filter. */
  readonly query: string;
  readonly onClearQuery: () => void;
  /** An offer above the filters. */
  readonly banner: ReactNode;
  /** An offer between the filters and their questions. */
  readonly children: ReactNode;
}

/** The filters and the cards of the common questions. */
export function Questions({ filter, query, onClearQuery, banner, children }: QuestionsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const body = useRef<HTMLDivElement>(null);
  const isSearching = query.trim() !== '';
  useLayoutEffect(() => {
    body.current?.scrollTo(0, readReturnPoint().scrollTop);
    return forgetReturnPoint;
  }, [filter, query]);
  const onOpen: OnOpen = ({ currentTarget }) => {
    const point = { query, scrollTop: body.current?.scrollTop ?? 0 };
    currentTarget.target = leaveForAnswer(workspace, point) ? '' : '_blank';
  };
  const choose = (chosen: QuestionFilter): void => {
    onClearQuery();
    openLearn(pageOfFilter(chosen));
  };
  return (
    <div ref={body} className={styles.body}>
      {banner}
      <nav className={styles.filters} aria-label={t('questions.filters')}>
        {QUESTION_FILTERS.map((one) => (
          <button
            key={one}
            type="button"
            aria-current={one === filter && !isSearching ? 'page' : undefined}
            onClick={() => choose(one)}
          >
            {t(`questions.filter_${one}`)}
          </button>
        ))}
      </nav>
      <h2 className="visually-hidden">
        {t(isSearching ? 'questions.results' : `questions.filter_${filter}`)}
      </h2>
      {!isSearching && children}
      {!isSearching && <Cards names={listQuestions(filter)} onOpen={onOpen} />}
      {isSearching && <Results query={query} onOpen={onOpen} />}
    </div>
  );
}

function Cards({ names, onOpen }: { readonly names: readonly string[]; readonly onOpen: OnOpen }) {
  const language = useLanguage();
  const titles = GUIDE_LINKS[language].questions;
  if (names.length === 0) return null;
  return (
    <ul className={styles.cards}>
      {names.map((name) => (
        <li key={name}>
          <a href={`${GUIDE_FOLDERS[language]}/${addressOfAnswer(name)}`} onClick={onOpen}>
            <Thumbnail shapes={THUMBNAILS[name] ?? []} />
            <span>
              <Phrases text={titles[addressOfAnswer(name)] ?? name} language={language} />
            </span>
          </a>
        </li>
      ))}
    </ul>
  );
}

function titlesOf(name: string): readonly string[] {
  return Object.values(GUIDE_LINKS).map(({ questions }) => questions[addressOfAnswer(name)] ?? '');
}

/** The questions that match a query, and below them the other passages of the guide and the manual. */
function Results({ query, onOpen }: { readonly query: string; readonly onOpen: OnOpen }) {
  const t = useT();
  const language = useLanguage();
  const index = useAnswers(query);
  const wordings = useMemo(() => indexQuestions(titlesOf), []);
  const results = typeof index === 'object' ? index.find(query, language) : [];
  const names = findQuestions(query, results, wordings);
  const passages = results.filter(({ kind }) => kind !== 'question' && kind !== 'run');
  const isEmpty = names.length + passages.length === 0;
  return (
    <>
      <Cards names={names} onOpen={onOpen} />
      <output className={styles.status}>
        {typeof index === 'string' ? t(`help.palette_${index}`) : isEmpty && t('help.paletteEmpty')}
      </output>
      {passages.length > 0 && (
        <section className={styles.passages} aria-label={t('questions.passages')}>
          <h3>{t('questions.passages')}</h3>
          {passages.map(({ url, title, text }) => (
            <p key={url + title}>
              <a href={url} onClick={onOpen}>
                {title}
              </a>
              <small>{text}</small>
            </p>
          ))}
        </section>
      )}
    </>
  );
}
