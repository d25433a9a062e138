# Each database is registered in both roles. Only the check for its current role passes.

service {
  id      = "pg-primary-1"
  name    = "pg-primary"
  address = "127.0.0.11"
  port    = 5440
  check {
    postgresql = "postgres://monitor:monitor-secret@127.0.0.11:5440/postgres?sslmode=disable"
    role       = "primary"
    interval   = "1s"
    timeout    = "3s"
  }
}

service {
  id      = "pg-replica-1"
  name    = "pg-replica"
  address = "127.0.0.11"
  port    = 5440
  check {
    postgresql = "postgres://monitor:monitor-secret@127.0.0.11:5440/postgres?sslmode=disable"
    role       = "replica"
    interval   = "1s"
    timeout    = "3s"
  }
}

service {
  id      = "pg-primary-2"
  name    = "pg-primary"
  address = "127.0.0.12"
  port    = 5440
  check {
    postgresql = "postgres://monitor:monitor-secret@127.0.0.12:5440/postgres?sslmode=disable"
    role       = "primary"
    interval   = "1s"
    timeout    = "3s"
  }
}

service {
  id      = "pg-replica-2"
  name    = "pg-replica"
  address = "127.0.0.12"
  port    = 5440
  check {
    postgresql = "postgres://monitor:monitor-secret@127.0.0.12:5440/postgres?sslmode=disable"
    role       = "replica"
    interval   = "1s"
    timeout    = "3s"
  }
}

service {
  id      = "pg-primary-3"
  name    = "pg-primary"
  address = "127.0.0.13"
  port    = 5440
  check {
    postgresql = "postgres://monitor:monitor-secret@127.0.0.13:5440/postgres?sslmode=disable"
    role       = "primary"
    interval   = "1s"
    timeout    = "3s"
  }
}

service {
  id      = "pg-replica-3"
  name    = "pg-replica"
  address = "127.0.0.13"
  port    = 5440
  check {
    postgresql = "postgres://monitor:monitor-secret@127.0.0.13:5440/postgres?sslmode=disable"
    role       = "replica"
    interval   = "1s"
    timeout    = "3s"
  }
}
