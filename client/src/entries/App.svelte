<script lang="ts">
  import { onMount, type Component } from 'svelte';
  import { unreachable } from '#shared/base/assert.ts';
  import { findLiveRound } from '#shared/lessons/courses.ts';
  import { browserStudent } from '#client/src/features/browser-data/browser-student.svelte.ts';
  import { openWithKeys } from '#client/src/features/own-classes/keys/open-with-keys.ts';
  import { keyLosses } from '#client/src/features/own-classes/keys/key-losses.svelte.ts';
  import SignIn from '#client/src/features/sign-in/SignIn.svelte';
  import { withTranslation } from '#client/src/net/with-translation.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import type { Route } from '#client/src/ui/router.ts';
  import { router } from '#client/src/ui/router.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { language, type Audience } from '#client/src/ui/language.svelte.ts';
  import LiveRegion from '#client/src/ui/LiveRegion.svelte';
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import Toasts from '#client/src/ui/Toasts.svelte';
  import { pathOf } from '#client/src/ui/router.ts';

  /** A screen ready to be shown: each is its own file, loaded when somebody goes there. */
  type Screen = { readonly key: string; readonly component: Component; readonly props: object };

  /** The other pages are English only. */
  const AUDIENCES: Partial<Record<Route['name'], Audience>> = {
    home: 'reader',
    lessons: 'reader',
    lesson: 'reader',
    plan: 'reader',
    exam: 'reader',
    join: 'reader',
    replay: 'reader',
    recordings: 'reader',
    screen: 'class',
    console: 'class',
  };

  /** The pages that show a student's data. They start afresh when that student leaves. */
  const PERSONAL: ReadonlySet<Route['name']> = new Set(['home', 'join', 'replay', 'challenge']);
  /** The pages that show a teacher's classes. They start afresh when a key is forgotten. */
  const KEYED: ReadonlySet<Route['name']> = new Set(['home', 'lessons', 'recordings', 'replay']);

  const loadClasses = () => import('#client/src/pages/class/Recordings.svelte');

  const screen = $derived(open(router.route));
  const departures = $derived(PERSONAL.has(router.route.name) ? browserStudent.departures : 0);
  const lostKeys = $derived.by(() => {
    const { route } = router;
    // Forgetting one class must not interrupt the console of another.
    if (route.name === 'console') return keyLosses.countOf(route.code);
    return KEYED.has(route.name) ? keyLosses.count : 0;
  });
  $effect(() => browserStudent.follow());
  onMount(() => keyLosses.follow());

  async function open(route: Route): Promise<Screen | null> {
    const [found] = await Promise.all([
      retryLoad(() => load(route)),
      language.enter(AUDIENCES[route.name] ?? 'english'),
    ]);
    return found;
  }

  async function load(route: Route): Promise<Screen | null> {
    switch (route.name) {
      case 'home':
        return show('home', {}, (await import('#client/src/pages/home/Home.svelte')).default);
      case 'join': {
        const code = route.code;
        // One key for all codes, so that typing a code on the join page does not clear the rest of the form.
        return show(
          'join',
          { code },
          (await import('#client/src/pages/student/join/JoinPage.svelte')).default,
        );
      }
      case 'screen': {
        const code = route.code;
        return show(
          `screen ${code}`,
          { code },
          (await import('#client/src/pages/wall/WallScreen.svelte')).default,
        );
      }
      case 'console': {
        const code = route.code;
        return show(
          `console ${code}`,
          { code },
          (await import('#client/src/pages/console/Console.svelte')).default,
        );
      }
      case 'replay': {
        const id = route.id;
        return show(
          `replay ${id}`,
          { id, loadList: loadClasses },
          (await import('#client/src/pages/replay/Replay.svelte')).default,
        );
      }
      case 'interview': {
        const code = route.code;
        return show(
          `interview ${code}`,
          { code },
          (await import('#client/src/pages/interview/Interview.svelte')).default,
        );
      }
      case 'recordings':
        return show('recordings', {}, (await loadClasses()).default);
      case 'revision':
        return show('revision', {}, (await import('#client/src/pages/revision/Revision.svelte')).default);
      case 'exam':
        return show('exam', {}, (await import('#client/src/pages/exam/MakeExam.svelte')).default);
      case 'check':
        return show('check', {}, (await import('#client/src/pages/check/Check.svelte')).default);
      case 'lessons':
        return show('lessons', {}, (await import('#client/src/pages/home/LessonsPage.svelte')).default);
      case 'lesson': {
        const id = route.id;
        const round = findLiveRound(id);
        if (round !== null) {
          const { default: RoundPreview } = await withTranslation(
            'plan',
            () => import('#client/src/pages/plan/RoundPreview.svelte'),
          );
          return show(`lesson ${id}`, { round }, RoundPreview);
        }
        return show(
          `lesson ${id}`,
          { id },
          (await import('#client/src/pages/home/preview/LessonPreview.svelte')).default,
        );
      }
      case 'plan': {
        const id = route.id;
        return show(
          `plan ${id}`,
          { id },
          (await withTranslation('plan', () => import('#client/src/pages/plan/PlanPage.svelte'))).default,
        );
      }
      case 'editor': {
        const id = route.id;
        return show(`editor ${id}`, { id }, (await import('#client/src/pages/editor/Editor.svelte')).default);
      }
      case 'challenge': {
        const id = route.id;
        return show(
          `challenge ${id}`,
          { id },
          (await import('#client/src/pages/challenge/Challenge.svelte')).default,
        );
      }
      case 'unknown':
        return null;
      default:
        return unreachable(route);
    }
  }

  /** Props and component are checked against each other here, and go together from here on. */
  function show<Props extends object>(key: string, props: Props, component: Component<Props>): Screen {
    return { key, props, component: component as unknown as Component };
  }
</script>

<svelte:window onclick={openWithKeys} onauxclick={openWithKeys} />

{#await screen}
  <p class="loading">{common('loading')}</p>
{:then found}
  {#if found === null}
    <Page title={common('notFoundTitle')}>
      <h1>{common('notFoundTitle')}</h1>
      <p>{common('notFoundText')}</p>
      <Button href={pathOf({ name: 'home' })} tone="primary">{common('toStart')}</Button>
    </Page>
  {:else}
    {#key `${found.key} ${departures} ${lostKeys}`}<found.component {...found.props} />{/key}
  {/if}
{:catch}
  <LoadFailed />
{/await}

<SignIn />
<Toasts />
<LiveRegion />

<style>
  .loading {
    padding: var(--space-6);
    color: var(--ink-faint);
    text-align: center;
  }
</style>
