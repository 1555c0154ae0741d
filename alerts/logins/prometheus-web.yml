# The web configuration of Prometheus in docker-compose.yml, if you maintain this folder by hand. It has no users, because a
# password cannot be shipped. `rackwatch configure` writes a folder with logins; docs/reference/alerts.md says how to add them here.
{}
