import type { PanelProps } from '@grafana/data';
import { useTheme2 } from '@grafana/ui';

/** Follows `public/app/features/panel/components/PanelDataErrorView.tsx`: a message of the panel replaces `noValue`. */
export function NoData({ fieldConfig, height, message }: PanelProps & { readonly message?: string }) {
  const { colors, typography } = useTheme2();
  const text = { color: colors.text.secondary, fontSize: typography.size.lg, textAlign: 'center' } as const;
  return (
    <div style={{ ...text, height, display: 'flex', alignItems: 'center', justifyContent: 'center' }}>
      {message ?? fieldConfig.defaults.noValue ?? 'No data'}
    </div>
  );
}
