<script lang="ts">
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import { freePlayLink } from '../../features/lesson-picker/links.ts';
  import { pathOf } from '../../ui/router.ts';
  import { isStaticSite } from '../../ui/site.ts';
  import CodeForm from './CodeForm.svelte';
  import { home as t } from './words.ts';
</script>

<!-- What a student comes for: joining a class, and what to do after it. -->
<section class="card">
  <h2 class="h-stack text-l"><Smartphone aria-hidden="true" /> {isStaticSite ? t.noServer : t.joinLink}</h2>
  {#if isStaticSite}<p class="text-s text-soft">{t.noServerText}</p>{:else}<CodeForm />{/if}
  <nav class="text-s text-soft" aria-label={t.alone}>
    <span>{t.alone}:</span>
    <a href={pathOf({ name: 'revision' })}>{t.revision}</a>
    <a href={freePlayLink()}>{t.aloneFree}</a>
  </nav>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    padding-bottom: var(--space-2);
  }
  h2 :global(svg) {
    flex: none;
    color: var(--accent);
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-3);
    margin-top: auto;
    padding-top: var(--space-1);
    border-top: 1px solid var(--line);
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    font-weight: 600;
  }
</style>
