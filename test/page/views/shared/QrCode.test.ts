import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { QrCode } from '../../../../src/page/views/shared/qr/QrCode.tsx';

test('a QR code has a border of four modules', () => {
  const image = renderToStaticMarkup(createElement(QrCode, { text: 'a', label: 'QR code' }));

  // The first dark module is the corner of a finder pattern.
  const [, x, y, size] = /d="M(\d+),(\d+)h(\d+)/.exec(decodeURIComponent(image)) ?? [];
  expect([Number(x) / Number(size), Number(y) / Number(size)]).toEqual([4, 4]);
});
