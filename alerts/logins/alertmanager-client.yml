# The login of amtool in the health check of docker-compose.yml:
# `basic_auth: { username: USER, password_file: /etc/alertmanager/logins/alerts.password }`.
{}
