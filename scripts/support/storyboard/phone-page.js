/* global document, requestAnimationFrame, window */

// The students' real page, fed with the events that simulated students were sent. It adds `window.phones`.
import '#client/src/ui/styles/fonts.css';
import '#client/src/ui/styles/tokens.css';
import '#client/src/ui/styles/base.css';
import { flushSync, mount, unmount } from 'svelte';
import { knowledgeFigure } from '#client/src/pages/student/lesson/load-knowledge.ts';
import { MODES } from '#client/src/pages/student/modes/modes.ts';
import { decisionScreen, exerciseCard, wallFigure } from '#client/src/pages/student/node/cards.ts';
import { loadLabels } from '#client/src/pages/student/node/message-labels.ts';
import { loadRunner } from '#client/src/pages/student/parts.ts';
import { StudentState } from '#client/src/pages/student/state/student-state.svelte.ts';
import Student from '#client/src/pages/student/Student.svelte';
import { language } from '#client/src/ui/language.svelte.ts';
import { theme } from '#client/src/ui/theme.svelte.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';

/** A wall's picture measures its text, and then fits itself to its box. */
const FITTING_FRAMES = 3;
const students = new Map();
let shown = null;

const nextTask = () => new Promise((done) => setTimeout(done));
const nextFrame = () => new Promise((done) => requestAnimationFrame(done));

function createStudent() {
  const handlers = [];
  const connection = {
    status: { kind: 'online' },
    on(event, handle) {
      handlers.push({ event, handle });
      return () => undefined;
    },
    onStatus: () => () => undefined,
    request: () => new Promise(() => undefined),
    reconnect() {
      throw new Error('a phone lost track of its node');
    },
    close: () => undefined,
  };
  const state = new StudentState('STORY', { value: 'storyboard', isShared: false }, () => connection);
  return { state, handlers };
}

async function hide() {
  if (shown !== null) await unmount(shown);
  shown = null;
}

theme.start();
language.start();
const ready = Promise.all([
  language.enter('reader'),
  MODES.load('lesson'),
  ...[loadLabels, knowledgeFigure, wallFigure, exerciseCard, decisionScreen].map((load) => load()),
  document.fonts.load('1em "Inter Variable"'),
]);
let releaseLanguage = () => undefined;

window.phones = {
  async reset() {
    await ready;
    await hide();
    for (const { state } of students.values()) state.stop();
    students.clear();
  },

  async feed(node, events) {
    await hide();
    if (!students.has(node)) students.set(node, createStudent());
    for (const [name, payload] of events) {
      if (name === 'seat') await loadRunner(ENGINE_NUMBER, payload);
      for (const { event, handle } of students.get(node).handlers) if (event === name) handle(payload);
    }
  },

  async show(node) {
    const student = students.get(node).state;
    releaseLanguage();
    releaseLanguage = language.keep(student.lesson.activity.lesson);
    shown = mount(Student, { target: document.body, props: { student } });
    flushSync();
    await nextTask();
    if (document.querySelector('figure, .picture') !== null)
      for (let frame = 0; frame < FITTING_FRAMES; frame++) await nextFrame();
    await document.fonts.ready;
    // On a page that scrolls, a pinned part covers only what can be scrolled into view.
    const pinned = [...document.querySelectorAll('main > .pinned')];
    for (const part of pinned) part.style.position = 'static';
    const { texts, clipped, overlapping } = window.inspectSlide();
    const brokenWords = window.findBrokenWords();
    for (const part of pinned) part.style.position = '';
    return { texts, clipped, overlapping, brokenWords, height: document.documentElement.scrollHeight };
  },
};
