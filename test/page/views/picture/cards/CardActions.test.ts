import { createElement } from 'react';
import { beforeAll, expect, test } from 'vitest';
import { nodeFactsStore } from '../../../../../src/page/store/nodeFacts.ts';
import { CardActions } from '../../../../../src/page/views/picture/cards/CardActions.tsx';
import { CardsMoment } from '../../../../../src/page/views/picture/cards/CardsMoment.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { cardNamed, modelOf, momentOf, scriptedRun } from '../../../../support/cardsOf.ts';
import { workspace } from '../../../../support/workspace.ts';
import { renderView } from '../../../../support/renderView.ts';

beforeAll(startWords);

test('a card keeps the later buttons that fit if Promote does not', () => {
  const run = scriptedRun('mode sentinel; no clients', ['0.5 pause A'], 1);
  const { summary, facts } = new CardsMoment(momentOf(run));
  workspace.session.setState({ summary });
  nodeFactsStore.set(workspace.session, { facts });
  const card = cardNamed(modelOf(run), 'A/1');
  const buttonsAt = (width: number) => {
    const html = renderView(
      createElement(CardActions, { card, place: { x: 0, y: 0, width: width + 3.2, height: 4 } }),
    );
    return [...html.matchAll(/data-action="(\w+)"/g)].map(([, action]) => action);
  };

  expect(buttonsAt(100)).toEqual(['kill', 'pause', 'promote', 'isolate', 'slowReplica']);
  expect(buttonsAt(20)).toEqual(['kill', 'pause', 'isolate', 'slowReplica']);
});
