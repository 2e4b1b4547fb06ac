from django.contrib.auth.models import User
from django_otp.plugins.otp_static.models import StaticDevice

user = User.objects.create_user("ann", password="password")
StaticDevice.objects.create(user=user, name="backup").token_set.create(token="backup01")
