// Where things stand on the map. Members form a ring with the tunnels inside it, their names outside, and what lies
// behind them further out; a narrow window gets one column instead. Every member has a row of its own, so no names overlap.
// Places follow from the order of the members and the width alone, never from a state, so a failure moves nobody.

const MIN_RING_WIDTH = 900;
const MARGIN = 20;
/** By the number of members: the diameter of a member's mark, and the least height of its row in a ring and in a column. */
const SCALES = [
  { name: 'large', most: 12, mark: 44, ring: 70, column: 60 },
  { name: 'medium', most: 24, mark: 30, ring: 46, column: 46 },
  { name: 'small', most: Infinity, mark: 12, ring: 18, column: 30 },
];
const MIN_RING_HEIGHT = 400;
const MAX_RING_RADIUS = 290;
/** A leaf is a network, an exit or a guest behind a member. */
const LEAF_HEIGHT = 42;
const LEAF_ROW = 50;
/** A relayed path keeps this far from the direct tunnel between the same two members. */
const DETOUR = 44;

/**
 * Lays out members that have `leafCounts[i]` leaves each. A box has `x`, `y`, `width` and `height`.
 * Returns the `scale`, the `height`, a seat for each member, and `curve(from, to, isDetour)` for two of those seats.
 * A seat has its mark's centre `x` and `y`, its `side` (-1 for left), its `box`, and `leaves` with a `box` and a `stem` each.
 */
export function layOut(leafCounts, width) {
  const scale = SCALES.find(({ most }) => leafCounts.length <= most);
  return { scale: scale.name, ...(width < MIN_RING_WIDTH ? column : ring)(leafCounts, width, scale) };
}

function ring(leafCounts, width, scale) {
  const half = Math.max(1, Math.floor(leafCounts.length / 2));
  const sides = [leafCounts.slice(0, half), leafCounts.slice(half)];
  const inner = Math.max(MIN_RING_HEIGHT, ...sides.map((side) => Math.max(side.length * scale.ring, sum(side) * LEAF_ROW)));
  const centre = { x: width / 2, y: MARGIN + inner / 2 };
  const leafWidth = Math.min(190, width * 0.19);
  const labelWidth = Math.min(170, width * 0.15);
  const gap = width * 0.025;
  const radius = Math.min(MAX_RING_RADIUS, inner * 0.5, centre.x - MARGIN / 2 - leafWidth - gap - labelWidth - scale.mark / 2);
  const fork = radius + scale.mark / 2 + labelWidth;

  const seats = sides.flatMap((counts, index) => {
    const side = index === 0 ? -1 : 1;
    const row = inner / counts.length;
    const rows = counts.map((_, place) => MARGIN + (place + 0.5) * row);
    const wishes = counts.flatMap((count, place) => Array(count).fill(rows[place]));
    const leafRows = spread(wishes, LEAF_ROW, MARGIN, MARGIN + inner);
    const out = (distance) => centre.x + side * distance;
    const box = (from, length, y, height) => ({ x: Math.min(out(from), out(from + length)), y: y - height / 2, width: length, height });
    return rows.map((y, place) => {
      const reach = radius * Math.sqrt(1 - ((y - centre.y) / (inner / 2)) ** 2);
      const start = reach - scale.mark / 2;
      const leaves = leafRows.splice(0, counts[place]).map((leafY) => ({
        box: box(fork + gap, leafWidth, leafY, LEAF_HEIGHT),
        stem: path`M${out(reach)} ${y}H${out(fork)}C${out(fork + gap / 2)} ${y} ${out(fork + gap / 2)} ${leafY} ${out(fork + gap)} ${leafY}`,
      }));
      return { x: out(reach), y, side, box: box(start, fork - start, y, Math.min(row, Math.max(scale.mark, 24) + 8)), leaves };
    });
  });

  /** Many tunnels bend towards the centre, where they form bundles; a few are nearly straight. */
  function curve(from, to, isDetour) {
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    const length = Math.hypot(dx, dy);
    const middle = between(from, to, 0.5);
    const control = between(middle, centre, scale.name === 'large' ? 0.12 : Math.min(0.75, 0.1 + length / inner));
    if (isDetour) {
      const inward = Math.sign(dx * (centre.y - middle.y) - dy * (centre.x - middle.x)) || 1;
      control.x -= inward * DETOUR * dy / length;
      control.y += inward * DETOUR * dx / length;
    }
    return { d: path`M${from.x} ${from.y}Q${control.x} ${control.y} ${to.x} ${to.y}`, middle: between(middle, control, 0.5) };
  }
  return { height: inner + 2 * MARGIN, seats, curve };
}

function column(leafCounts, width, scale) {
  const x = Math.round(width * 0.3);
  const left = x - scale.mark / 2;
  const indent = x + Math.max(scale.mark / 2, 12) + 10;
  let top = MARGIN / 2;
  const seats = leafCounts.map((count) => {
    const y = top + scale.column / 2;
    const box = { x: left, y: top, width: width - left - MARGIN / 2, height: scale.column };
    const leaves = Array.from({ length: count }, (_, place) => {
      const leafY = top + scale.column + (place + 0.5) * LEAF_ROW;
      return {
        box: { x: indent, y: leafY - LEAF_HEIGHT / 2, width: Math.min(260, width - indent - MARGIN / 2), height: LEAF_HEIGHT },
        stem: path`M${x} ${y}V${leafY - 12}Q${x} ${leafY} ${x + 12} ${leafY}H${indent}`,
      };
    });
    top += scale.column + count * LEAF_ROW;
    return { x, y, side: 1, box, leaves };
  });

  /** The further apart two members are, the wider their arc. */
  function curve(from, to, isDetour) {
    const span = Math.abs(to.y - from.y) / (seats.at(-1).y - seats[0].y);
    const bulge = (scale.mark / 2 + (left - MARGIN / 2) * Math.sqrt(span)) * (isDetour ? 0.72 : 1);
    const control = x - bulge * 4 / 3;
    return { d: path`M${x} ${from.y}C${control} ${from.y} ${control} ${to.y} ${x} ${to.y}`, middle: { x: x - bulge, y: (from.y + to.y) / 2 } };
  }
  return { height: top + MARGIN / 2, seats, curve };
}

/** Positions that are `step` apart or more, within the bounds, and as near as possible to the ascending `wishes`. */
function spread(wishes, step, min, max) {
  const top = (run) => Math.max(min, Math.min(max - run.length * step, sum(run) / run.length - run.length * step / 2));
  const runs = [];
  for (const wish of wishes) {
    let run = [wish];
    while (runs.length > 0 && top(runs.at(-1)) + runs.at(-1).length * step > top(run)) run = [...runs.pop(), ...run];
    runs.push(run);
  }
  return runs.flatMap((run) => run.map((_, place) => top(run) + (place + 0.5) * step));
}

const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
const between = (a, b, share) => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share });
const path = (parts, ...numbers) => String.raw(parts, ...numbers.map((number) => number.toFixed(1)));
