basic_auth_users:
  rackwatch: $2b$06$HjUG1ecUFDT0chvWgh/qW.4g9t6UfIACo8jKIseKwuRxsaKbZanH6
