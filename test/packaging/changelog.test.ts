import { expect, test } from 'vitest';
import { notesOf, release } from '../../packaging/changelog.ts';

const before = '# Changelog\n\n## [Unreleased]\n\n### Added\n\n- Two.\n\n## [0.1.0] - 2026-01-02\n\n- One.\n';

test('unreleased changes become the section and notes of the version', () => {
  const after = release(before, '0.2.0', '2026-12-19');
  expect(after).toContain('## [Unreleased]\n\n## [0.2.0] - 2026-12-19\n\n### Added\n');
  expect(notesOf(after, '0.2.0')).toBe('### Added\n\n- Two.');
  expect(notesOf(after, '0.1.0')).toBe('- One.');
  expect(notesOf(after, '0.2')).toBe('');
});

test('rejects a release without changes', () => {
  expect(() => release(release(before, '0.2.0', '2026-12-19'), '0.3.0', '2026-12-20')).toThrow('no unreleased changes');
});

test('keeps a section that was written before the tag, unless changes were added since', () => {
  const after = release(before, '0.2.0', '2026-12-19');
  expect(release(after, '0.2.0', '2026-12-20')).toBe(after);
  expect(() => release(before, '0.1.0', '2026-12-20')).toThrow('already has 0.1.0');
});
