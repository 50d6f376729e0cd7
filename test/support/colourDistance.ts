/** Perceptual colour distance, with simulation of the three kinds of dichromatic vision. */
type Three = readonly [number, number, number];

export const EYES = ['all', 'protan', 'deutan', 'tritan'] as const;
export type Eyes = (typeof EYES)[number];

/**
 * Matrices that simulate each kind of colour vision in linear RGB. Source: Machado, Oliveira and
 * Fernandes 2009, severity 1.
 */
const SEEN: Readonly<Record<Eyes, readonly [Three, Three, Three]>> = {
  all: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protan: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deutan: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritan: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
};

/** The CIELAB (D65) value of `#rrggbb` as seen with this kind of vision. */
export function seenBy(eyes: Eyes, colour: string): Three {
  const [r, g, b] = [1, 3, 5].map((at) =>
    linear(Number.parseInt(colour.slice(at, at + 2), 16) / 255),
  ) as [number, number, number];
  const [red, green, blue] = SEEN[eyes].map(([x, y, z]) =>
    Math.min(1, Math.max(0, x * r + y * g + z * b)),
  ) as [number, number, number];
  const x = root((0.4124564 * red + 0.3575761 * green + 0.1804375 * blue) / 0.95047);
  const y = root(0.2126729 * red + 0.7151522 * green + 0.072175 * blue);
  const z = root((0.0193339 * red + 0.119192 * green + 0.9503041 * blue) / 1.08883);
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

/** The contrast ratio of WCAG 2. */
export function contrastRatio(first: string, second: string): number {
  const sums = [first, second].map((colour) =>
    [0.2126, 0.7152, 0.0722].reduce(
      (sum, weight, at) =>
        sum + weight * linear(Number.parseInt(colour.slice(1 + 2 * at, 3 + 2 * at), 16) / 255),
      0.05,
    ),
  );
  return Math.max(...sums) / Math.min(...sums);
}

function linear(part: number): number {
  return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
}

function root(part: number): number {
  return part > 216 / 24389 ? Math.cbrt(part) : ((24389 / 27) * part + 16) / 116;
}

const DEGREE = Math.PI / 180;

/** CIEDE2000 between two colours in CIELAB. Source: Sharma, Wu and Dalal 2005. */
export function colourDistance([l1, a1, b1]: Three, [l2, a2, b2]: Three): number {
  const scale = 1.5 - 0.5 * seventh((Math.hypot(a1, b1) + Math.hypot(a2, b2)) / 2);
  const [x1, x2] = [a1 * scale, a2 * scale];
  const [c1, c2] = [Math.hypot(x1, b1), Math.hypot(x2, b2)];
  const [h1, h2] = [hueOf(x1, b1), hueOf(x2, b2)];
  const isGrey = c1 * c2 === 0;
  const turn = isGrey ? 0 : ((h2 - h1 + 540) % 360) - 180;
  const l = (l1 + l2) / 2 - 50;
  const c = (c1 + c2) / 2;
  const h = isGrey ? h1 + h2 : h1 + turn / 2;
  const t =
    1 -
    0.17 * Math.cos((h - 30) * DEGREE) +
    0.24 * Math.cos(2 * h * DEGREE) +
    0.32 * Math.cos((3 * h + 6) * DEGREE) -
    0.2 * Math.cos((4 * h - 63) * DEGREE);
  const light = (l2 - l1) / (1 + (0.015 * l * l) / Math.sqrt(20 + l * l));
  const chroma = (c2 - c1) / (1 + 0.045 * c);
  const hue = (2 * Math.sqrt(c1 * c2) * Math.sin((turn / 2) * DEGREE)) / (1 + 0.015 * c * t);
  const blueness = 30 * Math.exp(-1 * ((((h + 360) % 360) - 275) / 25) ** 2);
  const rotation = -2 * seventh(c) * Math.sin(2 * blueness * DEGREE);
  return Math.sqrt(light ** 2 + chroma ** 2 + hue ** 2 + rotation * chroma * hue);
}

function seventh(chroma: number): number {
  return Math.sqrt(chroma ** 7 / (chroma ** 7 + 25 ** 7));
}

function hueOf(a: number, b: number): number {
  return (Math.atan2(b, a) / DEGREE + 360) % 360;
}
