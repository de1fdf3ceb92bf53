/* global document, getComputedStyle, innerHeight, innerWidth, NodeFilter, window */

// Runs in the wall's or a student's page, and adds `window.inspectSlide()`. Its result is the `Inspection` of report.ts.
(() => {
  /** Pixels by which boxes may cross before it counts. */
  const SLACK = 2;
  /** The share of a line's box that lies above or below its letters. */
  const LEADING = 0.2;

  /** Of a slide's header, only the caption is the lesson's own. */
  const isLessonChrome = (element) =>
    element.closest('[data-slide] [data-slide-header]') !== null &&
    element.closest('[data-caption]') === null;
  const isShown = (element) =>
    !isLessonChrome(element) &&
    // A flash covers a node with a disc that repeats its number.
    element.closest('.unseen, title, desc, [data-flash]') === null &&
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
    // A student's page scrolls, and a slide does not.
    const bottom = rootOf() === document.body ? document.documentElement.scrollHeight : innerHeight;
    const bounds = [{ left: 0, top: 0, right: innerWidth, bottom }];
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

  const centreOf = (element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  };

  /** Requests that cover a partition, or stand on its far side. */
  function misplacedRequestsIn(stage) {
    const partitions = [...stage.querySelectorAll('[data-partition]')].map((line) =>
      line.getBoundingClientRect(),
    );
    return [...stage.querySelectorAll('[data-box][data-measure^="requests "]')]
      .filter((requests) => {
        const node = stage.querySelector(
          `[data-node="${requests.dataset.measure.slice('requests '.length)}"]`,
        );
        const [own, { x, y }] = [requests.getBoundingClientRect(), centreOf(node ?? requests)];
        const reach = {
          left: Math.min(own.left, x),
          right: Math.max(own.right, x),
          top: Math.min(own.top, y),
          bottom: Math.max(own.bottom, y),
        };
        return partitions.some((partition) => cross(partition, reach));
      })
      .map(nameOf);
  }

  /** The picture's box, and its nodes' middles and text sizes within it. */
  function placesIn(stage) {
    const { x: left, y: top, width, height } = stage.getBoundingClientRect();
    const nodes = [...stage.querySelectorAll('b[data-node]')].map((node) => {
      const { x, y } = centreOf(node);
      return { id: node.dataset.node, x: x - left, y: y - top, size: sizeOf(node) };
    });
    return { width, height, nodes };
  }

  function inspectStages() {
    const stages = clusterStages();
    if (stages.length === 0) return null;
    return {
      arrows: window.countArrows(),
      misplacedRequests: stages.flatMap(misplacedRequestsIn),
      places: stages.length === 1 ? placesIn(stages[0]) : null,
    };
  }

  window.countArrows = () => Math.max(0, ...clusterStages().map((stage) => arrowsIn(stage).length));

  const rootOf = () => document.querySelector('[data-slide]') ?? document.body;

  function textsIn(root) {
    const texts = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const element = node.parentElement;
      const rectangles = node.data.trim() !== '' && isShown(element) ? linesOf(node) : [];
      if (rectangles.length > 0) texts.push({ node, element, rectangles });
    }
    return texts;
  }

  /** Words and numbers whose letters are on more than one line. */
  window.findBrokenWords = () =>
    textsIn(rootOf())
      .filter(({ rectangles }) => rectangles.length > 1)
      .flatMap(({ node }) =>
        [...node.data.matchAll(/[\p{Script=Latin}\d]{2,}/gu)].flatMap(({ 0: word, index }) => {
          const range = document.createRange();
          range.setStart(node, index);
          range.setEnd(node, index + word.length);
          return range.getClientRects().length > 1 ? word : [];
        }),
      );

  window.inspectSlide = () => {
    const root = rootOf();
    const texts = textsIn(root);
    const boxes = [...root.querySelectorAll('[data-box]')]
      .filter(isShown)
      .map((node) => ({ node, element: node, rectangles: [node.getBoundingClientRect()] }));
    return {
      stage: inspectStages(),
      texts: texts.map(({ node, element }) => ({
        text: node.data.trim(),
        size: sizeOf(element),
        isInPicture: element.closest('[data-figure], figure > :not(figcaption)') !== null,
      })),
      clipped: [...texts, ...boxes]
        .filter(({ element, rectangles }) => isClipped(element, rectangles))
        .map(({ node }) => nameOf(node)),
      overlapping: [...overlapsAmong(boxes), ...overlapsAmong(texts)],
    };
  };
})();
