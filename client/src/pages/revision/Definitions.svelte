<script lang="ts">
  import { CHOICES, PROPERTIES } from './content.ts';
  import RunLink from './RunLink.svelte';
  import { t } from './messages.ts';
</script>

<section>
  <h2>{t('properties')}</h2>
  <ul class="v-stack gap-3">
    {#each PROPERTIES as { letter, name, definition, note, evidence } (letter)}
      <li class="card">
        <h3 class="h-stack text-m">
          <span class="badge centered text-accent tint-accent text-l">{letter}</span>
          {name}
        </h3>
        <p><b class="text-strong">{definition}</b></p>
        <p class="text-soft">{note}</p>
        <RunLink {evidence} subject={name} />
      </li>
    {/each}
  </ul>
</section>
<section>
  <h2>{t('choices')}</h2>
  <p>{t('pickTwo')}</p>
  <ul class="v-stack gap-3">
    {#each CHOICES as { name, meaning, facts, evidence } (name)}
      <li class="card">
        <h3 class="h-stack text-m">
          <span class="badge centered text-accent tint-accent text-l">{name}</span>
          {meaning}
        </h3>
        <dl>
          {#each facts as [label, text] (label)}
            <dt class="text-soft text-strong">{label}</dt>
            <dd>{text}</dd>
          {/each}
        </dl>
        <RunLink {evidence} subject={name} />
      </li>
    {/each}
  </ul>
</section>

<style>
  ul {
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 15rem), 1fr));
  }
  li {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
  }
  li > :global(a) {
    margin-top: auto;
  }
  .badge {
    flex: none;
    min-width: 2rem;
    height: 2rem;
    padding: 0 var(--space-2);
    border-radius: var(--radius-s);
    font-weight: 800;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-1) var(--space-3);
  }
  @media print {
    li.card {
      gap: var(--space-1);
      padding: var(--space-2) var(--space-3);
      border-radius: var(--radius-m);
    }
  }
</style>
