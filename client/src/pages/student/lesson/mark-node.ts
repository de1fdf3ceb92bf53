import type { Scene } from '#shared/scene/scene.ts';
import { t } from './messages.ts';

/** Marks a student's node in a still picture. */
export function markNode(scene: Scene, node: string): Scene {
  const { groups, timeline } = scene;
  return {
    ...scene,
    groups: groups.map((group) => ({
      ...group,
      nodes: group.nodes.map((card) =>
        card.ids.includes(node) ? { ...card, label: t('you', { node: card.label }), isFocused: true } : card,
      ),
    })),
    ...(timeline && {
      timeline: {
        ...timeline,
        lanes: timeline.lanes.map((lane) =>
          lane.id === node ? { ...lane, label: t('you', { node: lane.label }) } : lane,
        ),
      },
    }),
  };
}
