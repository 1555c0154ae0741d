basic_auth_users:
  rackwatch: $2b$06$WJvAYL0rqYcxb6ulNMz/pea.6rGYTbd2XLi85SdLDQ8gW3GcnA9E2
