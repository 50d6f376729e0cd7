import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { ANSWERS } from '../../../../../src/content/guide/answers/answers.table.ts';
import { boundsOf, layoutLink } from '../../../../../src/page/views/learn/questions/layoutLink.ts';
import {
  master,
  sentinel,
  THUMBNAIL_HEIGHT,
  THUMBNAIL_WIDTH,
} from '../../../../../src/page/views/learn/questions/shapes.ts';
import { Thumbnail } from '../../../../../src/page/views/learn/questions/Thumbnail.tsx';
import { THUMBNAILS } from '../../../../../src/page/views/learn/questions/thumbnails.table.ts';

const ENTRIES = Object.entries(THUMBNAILS);

test('every question has a thumbnail of its own', () => {
  const drawings = ENTRIES.map(([, shapes]) =>
    renderToStaticMarkup(createElement(Thumbnail, { shapes })),
  );

  expect(Object.keys(THUMBNAILS).toSorted()).toEqual(ANSWERS.map(({ name }) => name).toSorted());
  expect(new Set(drawings).size).toBe(ANSWERS.length);
  expect(drawings.join('')).not.toMatch(/NaN|undefined|Infinity/);
});

test('every node, tag and card is inside its thumbnail', () => {
  const outside = ENTRIES.flatMap(([question, shapes]) =>
    shapes.flatMap((shape) => {
      if (!('name' in shape)) return [];
      const { x, y, width, height } = boundsOf(shape);
      const fitsAcross = Math.min(x, THUMBNAIL_WIDTH - x) >= width / 2;
      const fitsDown = Math.min(y, THUMBNAIL_HEIGHT - y) >= height / 2;
      return fitsAcross && fitsDown ? [] : `${question}: ${shape.name}`;
    }),
  );

  expect(outside).toEqual([]);
});

test('the link to a stopped node is broken', () => {
  const intact = ENTRIES.filter(([, shapes]) => {
    const stopped: unknown[] = shapes.flatMap((shape) =>
      shape.kind === 'node' && shape.look === 'stopped' ? shape.name : [],
    );
    return shapes.some(
      (shape) =>
        shape.kind === 'link' &&
        (stopped.includes(shape.from) || stopped.includes(shape.to)) &&
        !['broken', 'suspected'].includes(shape.look),
    );
  });

  expect(intact.map(([question]) => question)).toEqual([]);
});

test('a link stops short of the edges of the shapes that it names', () => {
  const shapes = [master('A', 50, 70, 9), sentinel('S1', 200, 70)];

  const [start, end] = layoutLink({ kind: 'link', from: 'A', to: 'S1', look: 'idle' }, shapes);

  expect([start.x, start.y, end.x, end.y].map(Math.round)).toEqual([101, 70, 179, 70]);
});
