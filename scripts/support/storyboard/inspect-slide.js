/* global document, getComputedStyle, innerHeight, innerWidth, NodeFilter, window */

// Runs in the wall's page, and adds `window.inspectSlide()`. Its result is the `Inspection` of report.ts.
(() => {
  /** Pixels by which boxes may cross before it counts. */
  const SLACK = 2;
  /** The share of a line's box that lies above or below its letters. */
  const LEADING = 0.2;

  const isShown = (element) =>
    (element.closest('[data-slide-header]') === null || element.closest('[data-caption]') !== null) &&
    element.closest('.unseen, title, desc') === null &&
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const nameOf = (node) => `"${node.textContent.trim().replace(/\s+/g, ' ').slice(0, 24)}"`;

  function linesOf(node) {
    const range = document.createRange();
    range.selectNodeContents(node);
    return [...range.getClientRects()]
      .filter(({ width }) => width > SLACK)
      .map(({ left, right, top, bottom, height }) => {
        return { left, right, top: top + LEADING * height, bottom: bottom - LEADING * height };
      });
  }

  /** The font size on the screen, after any scaling by a transform or an SVG's viewBox. */
  function sizeOf(element) {
    const size = parseFloat(getComputedStyle(element).fontSize);
    const matrix = element.getScreenCTM?.();
    if (matrix) return size * Math.hypot(matrix.a, matrix.b);
    const { offsetWidth } = element;
    const scale = offsetWidth > 0 ? element.getBoundingClientRect().width / offsetWidth : 1;
    // offsetWidth is rounded to whole pixels.
    return (1 - scale) * offsetWidth > 1 ? size * scale : size;
  }

  function isClipped(element, rectangles) {
    const bounds = [{ left: 0, top: 0, right: innerWidth, bottom: innerHeight }];
    for (let outer = element; outer !== document.body; outer = outer.parentElement) {
      if (getComputedStyle(outer).overflow !== 'visible') bounds.push(outer.getBoundingClientRect());
    }
    return rectangles.some((a) =>
      bounds.some(
        (b) => Math.max(b.left - a.left, b.top - a.top, a.right - b.right, a.bottom - b.bottom) > SLACK,
      ),
    );
  }

  const cross = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > SLACK;

  const overlapsAmong = (items) =>
    items.flatMap((a, i) =>
      items
        .slice(i + 1)
        .filter((b) => !a.node.contains(b.node) && !b.node.contains(a.node))
        .filter((b) => a.rectangles.some((one) => b.rectangles.some((other) => cross(one, other))))
        .map((b) => `${nameOf(a.node)} and ${nameOf(b.node)}`),
    );

  /** The messages at full strength in a cluster's picture. */
  const arrowsIn = (stage) => [...stage.querySelectorAll('g[data-trail][data-arrow]')];
  const clusterStages = () => [...document.querySelectorAll('[data-stage]:has([data-node])')];

  const pointsOf = (line) => [...line.points].map((point) => point.matrixTransform(line.getScreenCTM()));
  const pathOf = (arrow) => pointsOf([...arrow.querySelectorAll('polyline')].at(-1));
  const passesUnder = (path, { left, right, top, bottom }) =>
    path.some(({ x, y }) => left < x && x < right && top < y && y < bottom);

  function countCrossings(path, [a, b]) {
    const isLeft = (from, to, { x, y }) => (to.x - from.x) * (y - from.y) > (to.y - from.y) * (x - from.x);
    return path
      .slice(1)
      .filter(
        (to, i) =>
          isLeft(a, b, path[i]) !== isLeft(a, b, to) && isLeft(path[i], to, a) !== isLeft(path[i], to, b),
      ).length;
  }

  /** Clients that cover a partition, stand on its far side, or reach across it to their own node. */
  function misplacedClientsIn(stage) {
    const partitions = [...stage.querySelectorAll('[data-partition]')].map(pointsOf);
    const crossings = (ends) => partitions.reduce((sum, path) => sum + countCrossings(path, ends), 0);
    const centreOf = (element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: x + width / 2, y: y + height / 2 };
    };
    return [...stage.querySelectorAll('[data-box][data-measure^="#client "]')]
      .filter((client) => {
        const key = client.dataset.measure;
        const node = key.slice('#client '.length);
        const card = stage.querySelector(`[data-node="${node}"]`);
        const arrow = stage.querySelector(`[data-trail="${key}>${node}"]`);
        return (
          partitions.some((path) => passesUnder(path, client.getBoundingClientRect())) ||
          (card !== null && crossings([centreOf(client), centreOf(card)]) % 2 === 1) ||
          (arrow !== null && crossings([pathOf(arrow)[0], pathOf(arrow).at(-1)]) > 0)
        );
      })
      .map(nameOf);
  }

  /** Labels that lie on the arrows of two different messages, or share their arrow with another label. */
  function sharedLabelsIn(stage) {
    const under = [...stage.querySelectorAll('[data-message]')]
      .filter(isShown)
      .map((label) =>
        arrowsIn(stage).filter((arrow) => passesUnder(pathOf(arrow), label.getBoundingClientRect())),
      );
    return under.filter(
      (own) =>
        new Set(own.map(({ dataset }) => dataset.arrow)).size > 1 ||
        under.some((other) => other !== own && other.some((arrow) => own.includes(arrow))),
    ).length;
  }

  function inspectStages() {
    const stages = clusterStages();
    if (stages.length === 0) return null;
    const areaOf = (elements) =>
      elements
        .map((element) => element.getBoundingClientRect())
        .reduce((sum, { width, height }) => sum + width * height, 0);
    const boxes = stages.flatMap((stage) => [...stage.querySelectorAll('[data-box], [data-node]')]);
    return {
      arrows: window.countArrows(),
      sharedLabels: stages.reduce((sum, stage) => sum + sharedLabelsIn(stage), 0),
      misplacedClients: stages.flatMap(misplacedClientsIn),
      usedShare: areaOf(boxes.filter(isShown)) / areaOf(stages),
    };
  }

  window.countArrows = () => Math.max(0, ...clusterStages().map((stage) => arrowsIn(stage).length));

  window.inspectSlide = () => {
    const root = document.querySelector('[data-slide]') ?? document.body;
    const texts = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement;
      const rectangles = node.data.trim() !== '' && isShown(element) ? linesOf(node) : [];
      if (rectangles.length > 0) texts.push({ node, element, rectangles });
    }
    const boxes = [...root.querySelectorAll('[data-box]')]
      .filter(isShown)
      .map((node) => ({ node, element: node, rectangles: [node.getBoundingClientRect()] }));
    return {
      stage: inspectStages(),
      texts: texts.map(({ node, element }) => ({ text: node.data.trim(), size: sizeOf(element) })),
      clipped: [...texts, ...boxes]
        .filter(({ element, rectangles }) => isClipped(element, rectangles))
        .map(({ node }) => nameOf(node)),
      overlapping: [...overlapsAmong(boxes), ...overlapsAmong(texts)],
    };
  };
})();
