basic_auth_users:
  rackwatch: $2b$06$dyoB4NTD/Wdy8/Uy1swcNuijwIomATsh5AJl63uFkK0c6J.311IIW
