import { GripVertical, Lock } from 'lucide-react';
import { useEffect, useMemo, useRef, type CSSProperties } from 'react';
import { reading } from '../../../../model/formats/InputError.ts';
import type { Design, DesignChallenge } from '../../../../model/formats/lessons/Challenge.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { deploymentOf } from '../../../../model/formats/lessons/placement.ts';
import { useT } from '../../shared/language/useT.ts';
import { withMove } from '../../../../content/lessons/challenges/challengeRuns.ts';
import { chooseDesign } from '../../../store/challenge/playChallenge.ts';
import { Button } from '../../../ui/Button.tsx';
import { useMedia } from '../../../ui/useMedia.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import { describeInputError } from '../../shared/labels/describeInputError.ts';
import { readBoard, type Board, type BoardNode } from './readBoard.ts';
import styles from './SiteBoard.module.css';
import { useMoves, type BoardMoves } from './useMoves.ts';
import { useSession, useWorkspace } from '../../../store/session/context.ts';

interface SiteBoardProps {
  readonly lesson: Lesson;
  readonly challenge: DesignChallenge;
  readonly design: Design;
}

/** The sites of a design as bands, between which the learner moves the nodes. */
export function SiteBoard({ lesson, challenge, design }: SiteBoardProps) {
  const workspace = useWorkspace();
  const t = useT();
  const isTouched = useMedia('(pointer: coarse)');
  const { sites = 1 } = lesson.world;
  const board = useMemo(
    () => reading(() => readBoard(deploymentOf(lesson, challenge, design))),
    [lesson, challenge, design],
  );
  const moves = useMoves(sites, (name, site) => {
    void chooseDesign(workspace, withMove(lesson, challenge, design, [name, site]));
  });
  if (!board.ok) return <p className={styles.board}>{describeInputError(board.error)}</p>;
  const { last } = moves;
  const shared = { board: board.value, moves, design, movable: challenge.movable ?? [] };
  return (
    <section className={styles.board} aria-label={t('design.sites')} data-testid="site-board">
      <p className={styles.how}>{t(isTouched ? 'design.howToTap' : 'design.howToMove')}</p>
      {Array.from({ length: sites }, (_, site) => (
        <Site key={site} site={site} {...shared} />
      ))}
      <output className="visually-hidden">
        {last && t('design.nowIn', { name: last.name, site: last.site + 1 })}
      </output>
    </section>
  );
}

interface SiteProps {
  readonly site: number;
  readonly board: Board;
  readonly moves: BoardMoves;
  readonly design: Design;
  readonly movable: readonly string[];
}

function Site({ site, board: { columns, voters }, moves, design, movable }: SiteProps) {
  const t = useT();
  const title = t('cards.site', { number: site + 1 });
  const isHere = (node: BoardNode): boolean => node.site === site;
  const names = columns.flatMap((column) => column.filter(isHere)).map(({ name }) => name);
  const count = { have: voters.filter(isHere).length, all: voters.length };
  const counted =
    voters[0] && t(`cards.${voters[0].role === 'master' ? 'masters' : 'sentinels'}`, count);
  const summary = names.length === 0 ? t('design.empty') : counted;
  const { selected, drag } = moves;
  return (
    <fieldset
      className={styles.site}
      aria-label={title}
      data-site={site}
      data-target={(drag?.site === site && !names.includes(drag.name)) || undefined}
    >
      <p className={styles.heading}>
        <span>
          <b>{title}</b>
          {summary && ` · ${summary}`}
        </span>
        {selected !== null && !names.includes(selected) && (
          <Button
            className={styles.moveHere}
            aria-label={t('design.moveTo', { name: selected, site: site + 1 })}
            onClick={() => moves.moveSelected(site)}
          >
            {t('design.moveHere', { name: selected })}
          </Button>
        )}
      </p>
      <div className={styles.columns}>
        {columns.map((column, at) => (
          <div key={at} className={styles.column}>
            {column.map((node) => (
              <div key={node.name} className={styles.place}>
                {isHere(node) && (
                  <NodeTile
                    {...{ node, moves }}
                    isMovable={movable.includes(node.name)}
                    isMoved={design.moved?.[node.name] !== undefined}
                  />
                )}
              </div>
            ))}
          </div>
        ))}
      </div>
    </fieldset>
  );
}

interface NodeTileProps {
  readonly node: BoardNode;
  readonly moves: BoardMoves;
  readonly isMovable: boolean;
  readonly isMoved: boolean;
}

function NodeTile({ node, moves, isMovable, isMoved }: NodeTileProps) {
  const session = useSession();
  const t = useT();
  const tile = useRef<HTMLButtonElement>(null);
  const { name, site } = node;
  const { drag, last } = moves;
  useEffect(() => {
    if (last?.name === name && last.site === site) tile.current?.focus();
  }, [last, name, site]);
  const role =
    node.role === 'replica'
      ? t('design.replicaOf', { name: node.master })
      : t(`design.${node.role}`);
  const offset = drag?.name === name ? drag.offset : null;
  const style: CSSProperties = {
    ...hueOfShard(session, node.shard),
    ...(offset && { translate: `${offset.x}px ${offset.y}px` }),
  };
  const Icon = isMovable ? GripVertical : Lock;
  return (
    <button
      ref={tile}
      type="button"
      className={styles.tile}
      style={style}
      aria-label={t(isMovable ? 'design.node' : 'design.fixedNode', {
        name,
        role: isMoved ? `${role} ${t('design.moved')}` : role,
        site: site + 1,
      })}
      aria-pressed={isMovable ? moves.selected === name : undefined}
      disabled={!isMovable}
      data-look={node.role}
      data-dragged={offset !== null || undefined}
      {...(isMovable && moves.handlersOf(node))}
    >
      <Icon size="1.1em" aria-hidden />
      <b>{name}</b> <span className={styles.role}>{role}</span>
      {isMoved && <span className={styles.moved}> {t('design.moved')}</span>}
    </button>
  );
}
