basic_auth_users:
  rackwatch: $2b$06$WMBAi9OUIjStCMVDQ1hwV.FoezwXN0Ivv8XjGSp02mVN5FEtGYuuO
