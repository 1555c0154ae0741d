/** The authorization scriptlet in the manual of rackwatch 0.9, which servers still have. */
export const oldRecipe = (fingerprint: string): string => `def authorize(details, object, entitlement):
  if details.Username != '${fingerprint}':
    return True
  return entitlement in ['can_view', 'can_view_metrics', 'can_view_resources', 'can_view_sensitive']`;
