# The login of promtool in the health check of docker-compose.yml:
# `basic_auth: { username: USER, password_file: /etc/prometheus/logins/metrics.password }`.
{}
