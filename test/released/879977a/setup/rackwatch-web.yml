basic_auth_users:
  rackwatch: $2b$06$oR3DVwkuYOM9xo0EGsBGlOMoRWUSdJijD7UWgxeRMrHlZ2WqGyL0O
