from common_settings import *
from oscar import INSTALLED_APPS
from oscar.defaults import *

# Creating the tables from the models is much faster than running Oscar's migrations.
MIGRATION_MODULES = {
    label: None for name in INSTALLED_APPS for label in name.split(".") if label.islower()
}
SITE_ID = 1
STATIC_URL = "/static/"
HAYSTACK_CONNECTIONS = {"default": {"ENGINE": "haystack.backends.simple_backend.SimpleEngine"}}
SILENCED_SYSTEM_CHECKS = ["admin.E403", "admin.E406", "admin.E408", "admin.E409", "admin.E410"]
